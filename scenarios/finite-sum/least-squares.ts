/** Least squares with a planted solution. */

import { scenario } from 'boundlab/define';
import {
  diagonalQuadratic,
  filter,
  list,
  positive,
  real,
  record,
  ridges,
  roundedUp,
  square,
  sumObjective,
  table,
} from 'boundlab/functions';
import { meanSquare, planted } from '../shared/functions/finiteSum.ts';

const DATA = { rows: table('m', 'd', real(-2, 2)), minimizer: list('d', real(-2, 2)), start: list('d', real(-4, 4)) };

function longest(rows: readonly (readonly number[])[]): number {
  return Math.max(...rows.map((row) => row.reduce((total, a) => total + a * a, 0)));
}

/** Noiseless least squares: `f_i(x) = <rows_i, x - minimizer>^2/2`. @experimental */
export const interpolatingLeastSquares = scenario({
  title: 'Least squares with an exact solution',
  formula: 'f_i(x) = <rows_i, x - minimizer>^2/2',
  satisfies: [
    'finite-sum(n)',
    'interpolation',
    'convex@each',
    'smooth(L)@each',
    'convex',
    'minimizer',
    'nonnegative@each',
  ],
  instance: filter(record(DATA, { m: [1, 5], d: [1, 3] }), 'a row that is not 0', ({ rows }) => longest(rows) > 1e-6),

  build({ rows, minimizer, start }) {
    return planted(
      rows.map((row) => ridges(square, [row])),
      { minimizer, start },
      { n: rows.length, L: roundedUp(longest(rows)) },
    );
  },
});

/**
 * Ridge regression without an exact fit: `f_i(x) = <a_i, u>^2/2 ± residuals_i*<a_i, u> + ridge/2*|u|^2` with
 * `u = x - minimizer`. Each of the `rows` a_i has a component for each sign.
 * @experimental
 */
export const tiltedRidgeRegression = scenario({
  title: 'Ridge regression with residuals',
  formula: 'f_{2i-1}(x), f_{2i}(x) = <rows_i, u>^2/2 ± residuals_i*<rows_i, u> + ridge/2*|u|^2, u = x - minimizer',
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'strongly-convex(mu)',
    'minimizer',
    'variance-at-minimizer(sigma2)',
  ],
  instance: record({ ...DATA, residuals: list('m', real(-1, 1)), ridge: positive(0.05, 2) }, { m: [1, 3], d: [1, 3] }),

  build({ rows, residuals, ridge, minimizer, start }) {
    const regular = diagonalQuadratic(start.map(() => ridge));
    const linearTerms = rows.flatMap((row, i) => {
      const linearTerm = row.map((a) => residuals[i] * a);
      return [linearTerm, linearTerm.map((t) => -t)];
    });
    return planted(
      rows.flatMap((row) => {
        const piece = sumObjective([ridges(square, [row]), regular]);
        return [piece, piece];
      }),
      { minimizer, start, linearTerms },
      {
        n: 2 * rows.length,
        mu: ridge,
        L: roundedUp(longest(rows) + ridge),
        sigma2: roundedUp(meanSquare(linearTerms)),
      },
    );
  },
});
