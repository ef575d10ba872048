/**
 * A nonconvex function of one variable that satisfies the Polyak-Lojasiewicz (PL) inequality with equality far from 0.
 */

import type { Link } from '../../../src/model/problems/functions/links.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds the flattest 1-smooth function of one variable with the PL constant mu. It is `t^2/2` up to `|t| = width`,
 * then has the curvature -1, and then is `mu/2*(|t| + c)^2`, on which the PL inequality is an equality. The last part
 * starts at `2*width - s`, with the derivative `s = width*sqrt(2*mu/(1 + mu))`.
 */
export function plateauLink(mu: number, width: number): Link {
  const over = (A: Field) => {
    const m = A.of(mu);
    const w = A.of(width);
    const one = A.of(1);
    const two = A.of(2);
    const zero = A.of(0);
    const s = A.mul(w, A.sqrt(A.div(A.mul(two, m), A.add(one, m))));
    const top = A.mul(two, w);
    const joint = A.sub(top, s);
    const half = (a: Scalar): Scalar => A.div(A.mul(a, a), two);
    const slope = (t: Scalar): Scalar => {
      if (A.compare(t, w) <= 0) return t;
      return A.compare(t, joint) <= 0 ? A.sub(top, t) : A.add(s, A.mul(m, A.sub(t, joint)));
    };
    return {
      value(t: Scalar): Scalar {
        const far = A.abs(t);
        if (A.compare(far, w) <= 0) return half(t);
        return A.compare(far, joint) <= 0 ? A.sub(A.mul(w, w), half(A.sub(top, far))) : A.div(half(slope(far)), m);
      },
      slope: (t: Scalar): Scalar => (A.compare(t, zero) < 0 ? A.neg(slope(A.neg(t))) : slope(t)),
    };
  };
  const { value, slope } = over(floatField) as unknown as Pick<Link, 'value' | 'slope'>;
  return { value, slope, inArithmetic: over };
}
