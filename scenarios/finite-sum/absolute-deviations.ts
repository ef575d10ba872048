/** Least absolute deviations: a nonsmooth convex finite sum. */

import { scenario } from 'boundlab/define';
import { absolute, boxSet, filter, list, positive, real, record, ridges, roundedUp, table } from 'boundlab/functions';
import { planted } from '../shared/functions/finiteSum.ts';

const ROWS = table('n', 'd', real(-2, 2));
const SIZES = { n: [1, 4], d: [1, 3] } as const;
const hasNonzeroRow = ({ rows }: { rows: number[][] }): boolean => Math.max(...rows.flat().map(Math.abs)) > 1e-3;

function pieces(rows: readonly (readonly number[])[]) {
  return rows.map((row) => ridges(absolute(), [row]));
}

/** Returns the largest norm of a row. It is rounded up, unless the rows have one entry. */
function longest(rows: readonly (readonly number[])[]): number {
  return Math.max(...rows.map((row) => (row.length === 1 ? Math.abs(row[0]) : roundedUp(Math.hypot(...row)))));
}

/** `f_i(x) = |<rows_i, x - minimizer>|`. Every component has its kink at the minimizer. @experimental */
export const absoluteDeviations = scenario({
  title: 'Least absolute deviations',
  formula: 'f_i(x) = |<rows_i, x - minimizer>|',
  satisfies: [
    'finite-sum(n)',
    'interpolation',
    'convex@each',
    'lipschitz(G)@each',
    'convex',
    'minimizer',
    'nonnegative@each',
  ],
  instance: filter(
    record({ rows: ROWS, minimizer: list('d', real(-2, 2)), start: list('d', real(-4, 4)) }, SIZES),
    'a row that is not 0',
    hasNonzeroRow,
  ),

  build({ rows, minimizer, start }) {
    const problem = planted(pieces(rows), { minimizer, start }, { n: rows.length, G: longest(rows) });
    return { ...problem, componentMinimum: (A) => A.of(0) };
  },
});

/**
 * {@link absoluteDeviations} with the minimizer 0, on the box `[-below, above]^d`. `start` ranges from -1 at the lower
 * end to 1 at the upper end.
 * @experimental
 */
export const absoluteDeviationsOnBox = scenario({
  title: 'Least absolute deviations on a box',
  formula: 'f_i(x) = |<rows_i, x>| for -below <= x_j <= above',
  satisfies: [
    'finite-sum(n)',
    'convex@each',
    'lipschitz(G)@each',
    'convex',
    'constrained',
    'box(Dinf)',
    'bounded-set(diam)',
    'feasible-radius(R)',
    'nonnegative@each',
  ],
  instance: filter(
    record({ rows: ROWS, below: positive(0.1, 10), above: positive(0.1, 10), start: list('d', real(-1, 1)) }, SIZES),
    'a row that is not 0',
    hasNonzeroRow,
  ),

  build({ rows, below, above, start }) {
    const dim = start.length;
    const root = dim === 1 ? 1 : roundedUp(Math.sqrt(dim));
    const side = roundedUp(below + above);
    return planted(
      pieces(rows),
      {
        minimizer: start.map(() => 0),
        start: start.map((s) => (s < 0 ? below * s : above * s)),
        proximal: boxSet(new Array<number>(dim).fill(-below), new Array<number>(dim).fill(above)),
      },
      { n: rows.length, G: longest(rows), Dinf: side, diam: side * root, R: Math.max(below, above) * root },
    );
  },
});
