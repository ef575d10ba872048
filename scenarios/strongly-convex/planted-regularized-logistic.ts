import { largestCurvature, roundedUp } from '../../src/numerics/gram.js';
import { diagonalQuadratic } from '../../src/problems/functions/diagonalQuadratic.js';
import { logisticDivergence } from '../../src/problems/functions/logisticDivergence.js';
import { shifted } from '../../src/problems/functions/shifted.js';
import { sum } from '../../src/problems/functions/sum.js';
import { list, positive, real, record, table } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';
import { LOGISTIC_DIVERGENCE } from '../formulas.js';

/**
 * {@link plantedLogistic} with a ridge term, and a linear term that keeps the minimum 0 at `center`. It has `mu = ridge` and
 * `L = ridge + lambda_max(mean_i a_i*a_i^T)/4`.
 */
export const plantedRegularizedLogistic = scenario({
  title: 'Ridge-regularized logistic regression',
  formula: `f(x) = ridge/2*|x - center|^2 + mean_i l(margins_i, <rows_i, x - center>), ${LOGISTIC_DIVERGENCE}`,
  satisfies: 'strongly-convex smooth minimizer coordinates',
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
      objective: shifted(sum([loss, penalty]), center),
      facts: {
        'strongly-convex': [ridge],
        smooth: [roundedUp(ridge + largestCurvature(rows, share))],
        minimizer: [],
        coordinates: [center.length],
      },
    };
  },
});
