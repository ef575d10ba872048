import { scenario } from 'boundlab/define';
import { absolute, filter, list, real, record, ridges, roundedUp, table } from 'boundlab/functions';
import { pow } from 'boundlab/math';

/**
 * `f(X) = sum_k |<rows_k, diag(X)>|` on square matrices, started at a diagonal matrix, with the minimum 0 at 0. All
 * gradients are diagonal, so methods that orthogonalize them become sign descent. G is the largest norm of a signed sum
 * of the rows.
 * @experimental
 */
export const absoluteDiagonal = scenario({
  title: 'Absolute deviations of a diagonal',
  formula: 'f(X) = sum_i |<rows_i, diag(X)>|',
  satisfies: ['convex', 'lipschitz(G)', 'minimizer'],
  instance: filter(
    record({ rows: table('n', 'm', real(-2, 2)), start: list('m', real(-4, 4)) }, { n: [1, 4], m: [1, 3] }),
    'a row that is not 0',
    ({ rows }) => Math.max(...rows.flat().map(Math.abs)) > 1e-3,
  ),

  build({ rows, start }) {
    const m = start.length;
    const diagonal = (entries: readonly number[]): number[] =>
      Array.from({ length: m * m }, (_, i) => (i % (m + 1) === 0 ? entries[i / (m + 1)] : 0));
    return {
      dim: m * m,
      start: diagonal(start),
      minimizer: diagonal(start.map(() => 0)),
      minimum: 0,
      objective: ridges(absolute(), rows.map(diagonal)),
      matrices: [[m, m]],
      constants: { G: roundedUp(longestSum(rows)) },
    };
  },
});

/** The length of the longest sum of the rows, each with either sign. */
function longestSum(rows: readonly (readonly number[])[]): number {
  const lengths = Array.from({ length: pow(2, rows.length) }, (_, signs) =>
    Math.hypot(...rows[0].map((_, j) => rows.reduce((sum, row, k) => sum + ((signs >> k) & 1 ? row[j] : -row[j]), 0))),
  );
  return Math.max(...lengths);
}
