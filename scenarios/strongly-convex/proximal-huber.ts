/**
 * Smooth, strongly convex functions that are not quadratic, for projected and proximal methods. Each is used only for
 * theorems that make the assumption in its field `supplements`.
 */

import { scenario } from 'boundlab/define';
import { boxSet, huberLink, linear, list, positive, real, record, safelyAbove, sumObjective } from 'boundlab/functions';
import { boxCorner } from 'boundlab/internal';
import { HUBER } from '../shared/formulas.ts';
import { twoCurvatures } from '../shared/twoCurvatures.ts';

const SHAPE = { mu: positive(0.01, 10), kink: positive(0.01, 10) };

/**
 * Huber function plus ridge on a box, with the minimizer in a corner:
 * `f(x) = sum_i mu*x_i^2/2 + huber(x_i, kink) + slope_i*x_i for 0 <= x_i <= side`.
 * @experimental
 */
export const huberOnBox = scenario({
  title: 'Huber function plus ridge on a box, with the minimizer in a corner',
  formula: `f(x) = sum_i (mu*x_i^2/2 + huber(x_i, kink) + slope_i*x_i) for 0 <= x_i <= side, ${HUBER}`,
  satisfies: [
    'strongly-convex(mu)',
    'smooth(L)',
    'constrained',
    'box(Dinf)',
    'bounded-set(diam)',
    'feasible-radius(R)',
    'linearly-minimizable',
  ],
  supplements: 'constrained',
  instance: record(
    { ...SHAPE, side: positive(0.1, 10), slope: list('d', real(0, 20)), start: list('d', real(0, 1)) },
    { d: [1, 3] },
  ),
  build({ mu, kink, side, slope, start }) {
    const constant = (value: number): number[] => start.map(() => value);
    const diameter = safelyAbove(side * Math.sqrt(start.length));
    return {
      dim: start.length,
      start: start.map((position) => side * position),
      minimizer: constant(0),
      minimum: 0,
      objective: sumObjective([twoCurvatures(constant(1), mu, kink), linear(slope)]),
      proximal: boxSet(constant(0), constant(side)),
      linearMinimizer: boxCorner(constant(0), constant(side)),
      constants: { mu, L: safelyAbove(1 + mu), Dinf: side, diam: diameter, R: diameter },
    };
  },
});

/**
 * Huber function plus ridge, with its proximal operator: `f(x) = sum_i mu*x_i^2/2 + huber(x_i, kink)`. @experimental
 */
export const proximableHuber = scenario({
  title: 'Huber function plus ridge, with its proximal operator',
  formula: `f(x) = sum_i (mu*x_i^2/2 + huber(x_i, kink)), ${HUBER}`,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'proximable'],
  supplements: 'proximable',
  instance: record({ ...SHAPE, start: list('d', real(-10, 10)) }, { d: [1, 3] }),
  build: ({ mu, kink, start }) => ({
    dim: start.length,
    start,
    minimizer: start.map(() => 0),
    minimum: 0,
    objective: twoCurvatures(
      start.map(() => 1),
      mu,
      kink,
    ),
    proximalPoint(A, x, step, out) {
      const ridge = A.add(A.of(1), A.mul(step, A.of(mu)));
      const { slope } = huberLink(kink).inArithmetic(A);
      // The Huber function's slope at the result equals its slope at entry/(ridge + step), which would be the result
      // without a kink.
      for (const [i, entry] of Array.from(x).entries())
        out[i] = A.div(A.sub(entry, A.mul(step, slope(A.div(entry, A.add(ridge, step))))), ridge);
    },
    constants: { mu, L: safelyAbove(1 + mu) },
  }),
});
