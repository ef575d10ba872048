import { scenario } from 'boundlab/define';
import {
  filter,
  integer,
  lengthOf,
  list,
  logSumExpObjective as piece,
  positive,
  real,
  record,
  safelyAbove,
  shifted,
  table,
} from 'boundlab/functions';
import { BALANCED_ROWS } from '../shared/formulas.ts';
import { hasNonzeroRow, withBalancingRow } from './shared/rows.ts';

/**
 * `f(x) = t*log(mean_i exp(<a_i, x - center>/t))` with t = `temperature`. The `rows` are integers that sum to 0, so the
 * minimum is exactly 0 at the center. It has `G = max_i |a_i|` and `L = max_ij |a_i - a_j|^2/(4*t)`, since a variance
 * is at most a quarter of the squared range.
 * @experimental
 */
export const logSumExp = scenario({
  title: 'Log-sum-exp',
  formula: `f(x) = temperature*log(mean_i exp(<a_i, x - center>/temperature)); ${BALANCED_ROWS}`,
  satisfies: ['convex', 'smooth(L)', 'lipschitz(G)', 'minimizer'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', integer(-5, 5)),
        temperature: positive(0.05, 10),
        center: list('d', real(-3, 3)),
        start: list('d', real(-10, 10)),
      },
      { n: [1, 6], d: [1, 5] },
    ),
    'a row that is not zero',
    hasNonzeroRow,
  ),

  build({ rows, temperature, center, start }) {
    const all = withBalancingRow(rows);
    const squaredDiameter = Math.max(
      ...all.flatMap((a) => all.map((b) => a.reduce((sum, ai, j) => sum + (ai - b[j]) ** 2, 0))),
    );
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(piece(all, temperature), center),
      constants: { L: safelyAbove(squaredDiameter / (4 * temperature)), G: Math.max(...all.map(lengthOf)) },
    };
  },
});
