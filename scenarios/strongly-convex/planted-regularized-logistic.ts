import { scenario } from 'boundlab/define';
import {
  diagonalQuadratic,
  largestCurvature,
  list,
  positive,
  real,
  record,
  safelyAbove,
  shifted,
  sumObjective,
  table,
} from 'boundlab/functions';
import { LOGISTIC_DIVERGENCE } from '../shared/formulas.ts';
import { logisticDivergence } from '../shared/functions/logisticDivergence.ts';

/**
 * {@link plantedLogistic} with a ridge term, and a linear term that keeps the minimum 0 at `center`. It has
 * `mu = ridge` and `L = ridge + lambda_max(mean_i a_i*a_i^T)/4`.
 * @experimental
 */
export const plantedRegularizedLogistic = scenario({
  title: 'Ridge-regularized logistic regression',
  formula: `f(x) = ridge/2*|x - center|^2 + mean_i l(margins_i, <rows_i, x - center>), ${LOGISTIC_DIVERGENCE}`,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'coordinates(d)'],
  instance: record(
    {
      rows: table('n', 'd', real(-3, 3)),
      margins: list('n', real(-4, 4)),
      ridge: positive(0.01, 2),
      center: list('d', real(-3, 3)),
      start: list('d', real(-10, 10)),
    },
    { n: [1, 8], d: [1, 4] },
  ),

  build({ rows, margins, ridge, center, start }) {
    const share = rows.map(() => 0.25 / rows.length);
    const loss = logisticDivergence(rows, margins);
    // The ridge term minus its tangent at the center is ridge/2*|x - center|^2.
    const penalty = diagonalQuadratic(center.map(() => ridge));
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(sumObjective([loss, penalty]), center),
      constants: { mu: ridge, L: safelyAbove(ridge + largestCurvature(rows, share)), d: center.length },
    };
  },
});
