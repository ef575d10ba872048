import { scenario } from 'boundlab/define';
import {
  filter,
  integer,
  lengthOf,
  list,
  maxOfAffineObjective as piece,
  positive,
  real,
  record,
  shifted,
  table,
} from 'boundlab/functions';
import { BALANCED_ROWS } from '../shared/formulas.ts';
import { hasNonzeroRow, withBalancingRow } from './shared/rows.ts';

/**
 * `f(x) = max(max_i <rows_i, y>, max_j (<cuts_j, y> - offsets_j))` with `y = x - center`. The rows are integers that
 * sum to 0 and the offsets are nonnegative, so the minimum is 0 at the center. The subgradient is the first active row.
 * @experimental
 */
export const maxOfAffine = scenario({
  title: 'Maximum of affine functions',
  formula: `f(x) = max(max_i <a_i, x - center>, max_j (<cuts_j, x - center> - offsets_j)); ${BALANCED_ROWS}`,
  satisfies: ['convex', 'lipschitz(G)', 'minimizer'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', integer(-5, 5)),
        cuts: table('m', 'd', real(-10, 10)),
        offsets: list('m', positive(0.01, 10)),
        center: list('d', real(-3, 3)),
        start: list('d', real(-10, 10)),
      },
      { n: [1, 6], m: [0, 3], d: [1, 6] },
    ),
    'a row that is not zero',
    hasNonzeroRow,
  ),

  build({ rows, cuts, offsets, center, start }) {
    const balanced = withBalancingRow(rows);
    const all = [...balanced, ...cuts];
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(piece(all, [...balanced.map(() => 0), ...offsets]), center),
      constants: { G: Math.max(...all.map(lengthOf)) },
    };
  },
});
