import { scenario } from 'boundlab/define';
import { absolute, list, meanObjective, real, record, separable, shifted, sumObjective } from 'boundlab/functions';
import { constant } from '../shared/functions/constant.ts';

/**
 * The first of n workers has `n*|x|`, and each other one has `|x - b_i| - |b_i|` for one of the `points`. The first
 * outweighs the others, so the minimum is 0 at 0.
 * @experimental
 */
export const tugOfWar = scenario({
  title: 'Distance to a different point for each worker',
  formula: 'f_1(x) = n*|x|, f_{i+1}(x) = |x - points_i| - |points_i|, with n components',
  satisfies: ['finite-sum(n)', 'convex@each', 'lipschitz(G)@each', 'minimizer'],
  instance: record({ points: list('m', real(-5, 5)), start: real(-5, 5) }, { m: [1, 5] }),

  build({ points, start }) {
    const n = points.length + 1;
    const components = [
      separable(absolute(), [n]),
      ...points.map((b) => sumObjective([shifted(separable(absolute(), [1]), [b]), constant(1, -Math.abs(b))])),
    ];
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: meanObjective(components),
      components,
      constants: { n, G: n },
    };
  },
});
