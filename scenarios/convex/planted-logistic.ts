import { scenario } from 'boundlab/define';
import {
  filter,
  largestCurvature,
  lengthOf,
  list,
  real,
  record,
  safelyAbove,
  shifted,
  table,
} from 'boundlab/functions';
import { LOGISTIC_DIVERGENCE } from '../shared/formulas.ts';
import { logisticDivergence } from '../shared/functions/logisticDivergence.ts';
import { hasNonzeroRow } from './shared/rows.ts';

/**
 * Logistic regression `mean_i log(1 + exp(-(margins_i + <a_i, x - center>)))`, minus its tangent at the center, where
 * the minimum is then 0. For the `rows` a_i, `L = lambda_max(mean_i a_i*a_i^T)/4` and `G = mean_i |a_i|`.
 * @experimental
 */
export const plantedLogistic = scenario({
  title: 'Logistic regression',
  formula: `f(x) = mean_i l(margins_i, <rows_i, x - center>), ${LOGISTIC_DIVERGENCE}`,
  satisfies: ['convex', 'smooth(L)', 'lipschitz(G)', 'minimizer'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-3, 3)),
        margins: list('n', real(-4, 4)),
        center: list('d', real(-3, 3)),
        start: list('d', real(-10, 10)),
      },
      { n: [1, 10], d: [1, 5] },
    ),
    'a row that is not zero',
    hasNonzeroRow,
  ),

  build({ rows, margins, center, start }) {
    const weights = rows.map(() => 0.25 / rows.length);
    const L = safelyAbove(largestCurvature(rows, weights));
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(logisticDivergence(rows, margins), center),
      constants: { L, G: safelyAbove(rows.reduce((sum, row) => sum + lengthOf(row), 0) / rows.length) },
    };
  },
});
