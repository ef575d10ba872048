/** The log-cosh loss, a smooth approximation of the absolute value. */

import type { Link } from '../../../src/model/problems/functions/links.ts';

/** Above this argument, log cosh is linear in float64. Using the linear form avoids overflow. */
const LINEAR_FROM = 50;

/**
 * The link function `log(cosh(t/2))`: the mean logistic loss of both labels, minus log 2. It is 1/4-smooth and
 * 1/2-Lipschitz.
 */
export const logCosh: Link = {
  value(t) {
    const half = Math.abs(t) / 2;
    return half > LINEAR_FROM ? half - Math.LN2 : Math.log1p((Math.expm1(-half) ** 2 * Math.exp(half)) / 2);
  },
  slope: (t) => Math.tanh(t / 2) / 2,
  inArithmetic(A) {
    const half = A.of(0.5);
    const exps = (t: typeof half) => {
      const e = A.exp(A.mul(half, t));
      return [e, A.div(A.of(1), e)] as const;
    };
    return {
      value(t) {
        const [up, down] = exps(t);
        return A.log(A.mul(half, A.add(up, down)));
      },
      slope(t) {
        const [up, down] = exps(t);
        return A.mul(half, A.div(A.sub(up, down), A.add(up, down)));
      },
    };
  },
};
