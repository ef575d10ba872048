import { scenario } from 'boundlab/define';
import {
  boxSet,
  choice,
  filter,
  largestCurvature,
  linear,
  list,
  positive,
  real,
  record,
  safelyAbove,
  shifted,
  sumObjective,
  table,
} from 'boundlab/functions';
import { boxCorner } from 'boundlab/internal';
import { sumOfSquares } from '../shared/functions/sumOfSquares.ts';
import { hasNonzeroRow } from './shared/rows.ts';

/**
 * `f(x) = |A*(x - c)|^2/2 + <g, x - c>` on the box `|x_i| <= 1`, with the minimum 0 at c and `L = lambda_max(A^T*A)`. A
 * has the given `rows`. Coordinate i of c is on the boundary if `face` is 1 or -1, where `multipliers` gives the size
 * of g, and is `interior` otherwise.
 * @experimental
 */
export const boxLeastSquares = scenario({
  title: 'Least squares on a box',
  formula:
    'f(x) = |rows*(x - c)|^2/2 - sum_i face_i*multipliers_i*(x_i - c_i) for |x_i| <= 1, ' +
    'c_i = interior_i if face_i = 0, else face_i',
  satisfies: ['convex', 'smooth(L)', 'constrained', 'box(Dinf)', 'bounded-set(diam)', 'linearly-minimizable'],
  instance: filter(
    record(
      {
        rows: table('n', 'd', real(-3, 3)),
        face: list('d', choice(0, 1, -1)),
        interior: list('d', real(-1, 1)),
        multipliers: list('d', positive(0.01, 10)),
        start: list('d', real(-1, 1)),
      },
      { n: [1, 8], d: [1, 5] },
    ),
    'a row that is not zero',
    hasNonzeroRow,
  ),

  build({ rows, face, interior, multipliers, start }) {
    const minimizer = face.map((side, i) => side || interior[i]);
    const force = face.map((side, i) => (side === 0 ? 0 : -side * multipliers[i]));
    const ones = face.map(() => 1);
    const lows = ones.map((entry) => -entry);
    return {
      dim: face.length,
      start,
      minimizer,
      minimum: 0,
      objective: shifted(sumObjective([sumOfSquares(rows, 1), linear(force)]), minimizer),
      proximal: boxSet(lows, ones),
      linearMinimizer: boxCorner(lows, ones),
      constants: { L: safelyAbove(largestCurvature(rows)), Dinf: 2, diam: safelyAbove(2 * Math.sqrt(face.length)) },
    };
  },
});
