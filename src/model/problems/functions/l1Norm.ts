/** The l1 regularizer with its proximal operator. */

import type { Proximal } from '../problem.ts';

/**
 * Builds `h(x) = weight*|x|_1` in any dimension, for the field `proximal` of a problem. Its proximal step is soft
 * thresholding.
 *
 * @param weight - A number >= 0, in F/X.
 * @example
 * l1Norm(0.1);
 */
export function l1Norm(weight: number): Proximal {
  return {
    value: (A, x) =>
      A.mul(
        A.of(weight),
        x.reduce((sum, xi) => A.add(sum, A.abs(xi)), A.of(0)),
      ),
    prox(A, x, step, out) {
      const threshold = A.mul(step, A.of(weight));
      for (let i = 0; i < x.length; i++) {
        const shrunk = A.sub(A.abs(x[i]), threshold);
        const sign = A.compare(x[i], A.of(0));
        out[i] = A.compare(shrunk, A.of(0)) <= 0 ? A.of(0) : sign > 0 ? shrunk : A.neg(shrunk);
      }
    },
  };
}
