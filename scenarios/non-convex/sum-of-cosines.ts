import { scenario } from 'boundlab/define';
import {
  cosine,
  filter,
  largestCurvature,
  lengthOf,
  list,
  positive,
  real,
  record,
  ridges,
  safelyAbove,
  shifted,
  table,
} from 'boundlab/functions';

/**
 * `f(x) = sum_i w_i*(1 - cos(<a_i, x - center>))` for the `weights` w and the `rows` a. It has many local minima, and
 * the minimum 0 at the center. `L = lambda_max(sum_i w_i*a_i*a_i^T)` and `G = sum_i w_i*|a_i|`.
 * @experimental
 */
export const sumOfCosines = scenario({
  title: 'Sum of cosines',
  formula: 'f(x) = sum_i weights_i*(1 - cos(<rows_i, x - center>))',
  satisfies: [
    'smooth(L)',
    'lipschitz(G)',
    'minimizer',
    'coordinates(d)',
    'coordinate-smooth(Lmax, d)',
    'bounded-above(F)',
  ],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-3, 3)),
        weights: list('n', positive(0.05, 5)),
        center: list('d', real(-3, 3)),
        start: list('d', real(-10, 10)),
      },
      { n: [1, 6], d: [1, 4] },
    ),
    'a row that is not zero',
    ({ rows }) => rows.some((row) => Math.hypot(...row) > 0),
  ),

  build({ rows, weights, center, start }) {
    const L = safelyAbove(largestCurvature(rows, weights));
    const cosines = ridges(
      cosine,
      rows,
      rows.map(() => 0),
      weights,
    );
    return {
      dim: center.length,
      start,
      minimizer: center,
      minimum: 0,
      objective: shifted(cosines, center),
      constants: {
        L,
        G: safelyAbove(rows.reduce((sum, row, i) => sum + weights[i] * lengthOf(row), 0)),
        d: center.length,
        Lmax: L,
        F: safelyAbove(weights.reduce((sum, weight) => sum + 2 * weight, 0)),
      },
    };
  },
});
