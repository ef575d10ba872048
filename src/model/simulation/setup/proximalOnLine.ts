/**
 * The proximal step of a convex function of one variable, by bisection on its subgradient. It serves the empirical risk
 * of a training set, whose step has no formula, and so regularized risk minimization.
 *
 * The step solves u - x + step*g(u) = 0. The left side increases with u, so the root lies between x and x - step*g(x).
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';

/**
 * Returns argmin_u f(u) + (u - x)^2/(2*step), to the precision of the arithmetic.
 *
 * @param slope - Returns a subgradient of f.
 * @throws UnsupportedError in exact arithmetic.
 */
export function proximalOnLine(A: Field, slope: (u: Scalar) => Scalar, x: Scalar, step: Scalar): Scalar {
  if (!(A.epsilon > 0)) throw new UnsupportedError('the proximal step of an empirical risk is found by bisection');
  const stepFrom = (u: Scalar): Scalar => A.sub(x, A.mul(step, slope(u)));
  const far = stepFrom(x);
  // On a linear function the explicit step is the root.
  if (A.compare(stepFrom(far), far) === 0) return far;
  let [low, high] = A.compare(x, far) < 0 ? [x, far] : [far, x];
  // Twice the number of bits also resolves a root that is much closer to 0 than the ends are.
  for (let halvings = -2 * Math.log2(A.epsilon); halvings > 0; halvings--) {
    const middle = A.div(A.add(low, high), A.of(2));
    if (A.compare(middle, low) === 0 || A.compare(middle, high) === 0) return middle;
    if (A.compare(middle, stepFrom(middle)) < 0) low = middle;
    else high = middle;
  }
  return low;
}
