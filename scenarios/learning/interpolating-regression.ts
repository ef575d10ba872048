import { scenario } from 'boundlab/define';
import {
  filter,
  integer,
  largestCurvature,
  list,
  record,
  safelyAbove,
  safelyBelow,
  shifted,
  smallestCurvature,
  table,
} from 'boundlab/functions';
import { transposed } from 'boundlab/internal';
import { sumOfSquares, sumOfSquaresHessian } from '../shared/functions/sumOfSquares.ts';

/** The data are multiples of 1/4, so that the initial point minus the minimizer lies exactly in the row space. */
const quarters = (values: readonly number[]): number[] => values.map((value) => value / 4);

/** Returns a lower bound on the smallest squared singular value, with rounding errors included. */
const smallestSquaredSingularValue = (rows: readonly number[][]): number =>
  safelyBelow(smallestCurvature(transposed(rows)));

/**
 * Underdetermined least squares `f(w) = |X*(w - center)|^2/2`, started at `center + X^T*offset`, so that the center is
 * the nearest interpolant. L and the PL constant are the extreme squared singular values of X, rounded outward. The
 * `rows` of X, the center and the offset are in units of 1/4.
 * @experimental
 */
export const interpolatingRegression = scenario({
  title: 'Underdetermined least squares, distances measured to the nearest interpolant',
  formula: 'f(x) = |rows*(x - center/4)|^2/32',
  satisfies: ['convex', 'smooth(L)', 'pl(mu)', 'minimizer', 'nearest-minimizer', 'quadratic'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', integer(-8, 8)),
        center: list('d', integer(-16, 16)),
        offset: list('n', integer(-8, 8)),
      },
      { n: [1, 3], d: [2, 6] },
    ),
    'fewer rows than unknowns, and independent ones',
    ({ rows, center }) => rows.length < center.length && smallestSquaredSingularValue(rows) > 1e-2,
  ),

  build({ rows, center, offset }) {
    const X = rows.map(quarters);
    const minimizer = quarters(center);
    return {
      dim: center.length,
      start: minimizer.map((w, j) => X.reduce((sum, row, i) => sum + (row[j] * offset[i]) / 4, w)),
      minimizer,
      minimum: 0,
      objective: shifted(sumOfSquares(X, 1), minimizer),
      hessian: sumOfSquaresHessian(X, 1),
      constants: { L: safelyAbove(largestCurvature(X)), mu: smallestSquaredSingularValue(X) },
    };
  },
});
