/** Sums of a scalar function over the entries of a matrix. */

import { scenario } from 'boundlab/define';
import {
  choice,
  huberLink,
  type Link,
  positive,
  real,
  record,
  type ScenarioProblem,
  safelyAbove,
  separable,
  shifted,
  table,
} from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';
import { WAVY_MU, wavySquare } from '../shared/functions/links.ts';
import { largestDual, largestSquare, NORMS, type Norm, steepestIn } from '../shared/functions/unitBalls.ts';

/**
 * f(X) = sum_ij phi(X_ij - A_ij) on m x n matrices in row-major order, from X = 0, with |phi''| <= L. Its smoothness
 * constant in a matrix norm is L times the largest squared Frobenius norm in that norm's unit ball.
 */
function distanceBy(link: Link, L: number, norm: Norm, target: readonly (readonly number[])[]): ScenarioProblem {
  const center = target.flat();
  const m = target.length;
  const n = target[0].length;
  const ones = center.map(() => 1);
  return {
    dim: m * n,
    start: center.map(() => 0),
    minimizer: center,
    minimum: 0,
    objective: shifted(separable(link, ones), center),
    matrices: [[m, n]],
    steepest: steepestIn(norm, m),
    constants: { L, C: L * largestSquare(norm, m, n), rho: largestDual(norm, m, n) },
  };
}

/**
 * The sum of `t^2 + 3*sin(t)^2` over the entries t of `X - target`. It is nonconvex with a curvature of at most 8, and
 * steps are measured in the chosen `norm`.
 * @experimental
 */
export const wavyDistance = scenario({
  title: 'Distance to a matrix, with waves',
  formula: 'f(X) = sum_ij (U_ij^2 + 3*sin(U_ij)^2), U = X - target',
  satisfies: ['smooth(L)', 'pl(mu)', 'minimizer', 'curvature(C)', 'dual-ratio(rho)'],
  instance: record({ norm: choice(...NORMS), target: table('m', 'n', real(-8, 8)) }, { m: [1, 3], n: [1, 3] }),

  build({ norm, target }) {
    const problem = distanceBy(wavySquare, 8, norm, target);
    return { ...problem, constants: { ...problem.constants, mu: WAVY_MU } };
  },
});

/**
 * The sum of `huber(t, kink)` over the entries t of `X - target`. Steps are measured in the chosen `norm`.
 * @experimental
 */
export const huberDistance = scenario({
  title: 'Huber distance to a matrix',
  formula: `f(X) = sum_ij huber(X_ij - target_ij, kink), ${HUBER}`,
  satisfies: ['convex', 'smooth(L)', 'minimizer', 'curvature(C)', 'dual-ratio(rho)', 'sublevel-radius(R)'],
  instance: record(
    { norm: choice(...NORMS), kink: positive(0.1, 5), target: table('m', 'n', real(-4, 4)) },
    { m: [1, 3], n: [1, 3] },
  ),

  build({ norm, kink, target }) {
    const problem = distanceBy(huberLink(kink), 1, norm, target);
    // The Huber function is concave in the square of its argument, so the sum is at least the Huber function of the
    // distance.
    const level = target
      .flat()
      .reduce((sum, a) => sum + Math.min(Math.abs(a), kink) * (Math.abs(a) - Math.min(Math.abs(a), kink) / 2), 0);
    const radius = level <= kink ** 2 / 2 ? Math.sqrt(2 * level) : level / kink + kink / 2;
    return { ...problem, constants: { ...problem.constants, R: safelyAbove(radius) } };
  },
});
