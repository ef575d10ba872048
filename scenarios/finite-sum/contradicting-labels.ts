import { scenario } from 'boundlab/define';
import { filter, list, real, record, ridges, roundedUp, table } from 'boundlab/functions';
import { meanSquare, planted } from '../shared/functions/finiteSum.ts';
import { logCosh } from '../shared/functions/logCosh.ts';

/**
 * Logistic regression in which each of the `rows` occurs with both labels. With `u = x - minimizer`, the two losses
 * minus log 2 are `log(cosh(<a_i, u>/2)) ± <a_i, u>/2`.
 * @experimental
 */
export const contradictingLabels = scenario({
  title: 'Logistic regression on contradicting labels',
  formula: 'f_{2i-1}(x), f_{2i}(x) = log((1 + exp(±<rows_i, minimizer - x>))/2)',
  satisfies: [
    'finite-sum(n)',
    'convex@each',
    'smooth(L)@each',
    'lipschitz(G)@each',
    'convex',
    'minimizer',
    'variance-at-minimizer(sigma2)',
  ],
  instance: filter(
    record(
      { rows: table('m', 'd', real(-2, 2)), minimizer: list('d', real(-2, 2)), start: list('d', real(-4, 4)) },
      { m: [1, 3], d: [1, 3] },
    ),
    'a row that is not 0',
    ({ rows }) => Math.max(...rows.flat().map(Math.abs)) > 1e-3,
  ),

  build({ rows, minimizer, start }) {
    const longest = Math.max(...rows.map((row) => Math.hypot(...row)));
    const linearTerms = rows.flatMap((row) => [row.map((a) => -a / 2), row.map((a) => a / 2)]);
    const problem = planted(
      rows.flatMap((row) => [ridges(logCosh, [row]), ridges(logCosh, [row])]),
      { minimizer, start, linearTerms },
      {
        n: 2 * rows.length,
        L: roundedUp(longest * longest) / 4,
        G: roundedUp(longest),
        sigma2: roundedUp(meanSquare(linearTerms)),
      },
    );
    return { ...problem, hessians: 'losses' as const };
  },
});
