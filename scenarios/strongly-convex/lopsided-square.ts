import { scenario } from 'boundlab/define';
import { list, positive, real, record, separable, sumObjective } from 'boundlab/functions';
import { halfSquare } from '../shared/functions/links.ts';

/**
 * A separable function with the second derivative `curvature` for positive coordinates, and `low` times that for
 * negative ones. Noise biases the mean of SGD toward the flat side.
 * @experimental
 */
export const lopsidedSquare = scenario({
  title: 'Parabolas that are flatter on one side',
  formula: 'f(x) = curvature/2*sum_i (max(x_i, 0)^2 + min(low, 1)*min(x_i, 0)^2)',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  instance: record(
    { curvature: positive(0.1, 10), low: positive(0.05, 1), start: list('d', real(-5, 5)) },
    { d: [1, 3] },
  ),

  build({ curvature, low, start }) {
    const flat = curvature * Math.min(1, low);
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: sumObjective([
        separable(
          halfSquare(1),
          start.map(() => curvature),
        ),
        separable(
          halfSquare(-1),
          start.map(() => flat),
        ),
      ]),
      constants: { mu: flat, L: curvature },
    };
  },
});
