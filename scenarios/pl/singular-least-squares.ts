import { scenario } from 'boundlab/define';
import {
  filter,
  largestCurvature,
  list,
  real,
  record,
  safelyAbove,
  safelyBelow,
  shifted,
  smallestCurvature,
  table,
} from 'boundlab/functions';
import { transposed } from 'boundlab/internal';
import { sumOfSquares, sumOfSquaresHessian } from '../shared/functions/sumOfSquares.ts';

/** Certified smallest eigenvalue of A A^T / n. */
const smallestEigenvalueOf = (rows: readonly number[][]): number =>
  safelyBelow(smallestCurvature(transposed(rows)) / rows.length);

/**
 * Underdetermined least squares `f(x) = |A*(x - center)|^2/(2*n)` with n `rows`. It is convex but not strongly convex,
 * and PL with the smallest eigenvalue of `A*A^T/n`. Distances are measured to the center, which is one of many
 * minimizers.
 * @experimental
 */
export const singularLeastSquares = scenario({
  title: 'Underdetermined least squares',
  formula: 'f(x) = mean_i <rows_i, x - center>^2/2',
  satisfies: ['convex', 'smooth(L)', 'pl(mu)', 'minimizer', 'quadratic'],
  instance: filter(
    record(
      { rows: table('n', 'd', real(-3, 3)), center: list('d', real(-3, 3)), start: list('d', real(-10, 10)) },
      { n: [1, 3], d: [2, 6] },
    ),
    'fewer rows than unknowns, and independent ones',
    ({ rows, center }) => rows.length < center.length && smallestEigenvalueOf(rows) > 1e-6,
  ),

  build({ rows, center, start }) {
    const share = 1 / rows.length;
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(sumOfSquares(rows, share), center),
      hessian: sumOfSquaresHessian(rows, share),
      constants: { L: safelyAbove(largestCurvature(rows) / rows.length), mu: smallestEigenvalueOf(rows) },
    };
  },
});
