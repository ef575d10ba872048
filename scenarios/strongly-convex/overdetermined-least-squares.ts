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
  sumObjective,
  table,
} from 'boundlab/functions';
import { constant } from '../shared/functions/constant.ts';
import { sumOfSquares, sumOfSquaresHessian } from '../shared/functions/sumOfSquares.ts';

/** Certified smallest eigenvalue of A^T A / n. */
const smallestEigenvalueOf = (rows: readonly number[][]): number => safelyBelow(smallestCurvature(rows) / rows.length);

/**
 * `f(x) = |A*(x - center)|^2/(2*n) + residual` with at least as many `rows` n as unknowns. L and mu are the extreme
 * eigenvalues of `A^T*A/n`, rounded outward.
 * @experimental
 */
export const overdeterminedLeastSquares = scenario({
  title: 'Overdetermined least squares',
  formula: 'f(x) = residual + mean_i <rows_i, x - center>^2/2',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'quadratic'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-3, 3)),
        residual: real(0, 5),
        center: list('d', real(-3, 3)),
        start: list('d', real(-10, 10)),
      },
      { n: [2, 12], d: [1, 4] },
    ),
    'rows that span the space',
    ({ rows }) => smallestEigenvalueOf(rows) > 1e-6,
  ),

  build({ rows, residual, center, start }) {
    const share = 1 / rows.length;
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: residual,
      objective: sumObjective([shifted(sumOfSquares(rows, share), center), constant(center.length, residual)]),
      hessian: sumOfSquaresHessian(rows, share),
      constants: { mu: smallestEigenvalueOf(rows), L: safelyAbove(largestCurvature(rows) / rows.length) },
    };
  },
});
