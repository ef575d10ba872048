import { scenario } from 'boundlab/define';
import { list, positive, quadraticForm, real, record, safelyAbove, table } from 'boundlab/functions';
import { steepestIn } from '../shared/functions/unitBalls.ts';

/**
 * `f(x) = sum_i h_i/2*|x_i|^2 + (sum_i <t_i, x_i>)^2/2` for layers x_i, with h = `curvatures` and t = `coupling`. The
 * norm of a step is its largest norm in one layer, and the smoothness constant in that norm is
 * `sum_i h_i + (sum_i |t_i|)^2`.
 * @experimental
 */
export const coupledLayers = scenario({
  title: 'Quadratic in several layers, coupled by a rank-one term',
  formula: 'f(x) = sum_i curvatures_i*|x_i|^2/2 + (sum_i <coupling_i, x_i>)^2/2, with the layers x_i',
  satisfies: ['smooth(L)', 'strongly-convex(mu)', 'quadratic', 'minimizer', 'curvature(C)', 'dual-ratio(rho)'],
  instance: record(
    {
      curvatures: list('p', positive(0.05, 5)),
      start: table('p', 'w', real(-5, 5)),
      coupling: table('p', 'w', real(-1, 1)),
    },
    { p: [1, 4], w: [1, 3] },
  ),

  build({ curvatures, start, coupling }) {
    const width = start[0].length;
    const t = coupling.flat();
    const matrix = t.map((ti, i) => t.map((tj, j) => ti * tj + (i === j ? curvatures[Math.floor(i / width)] : 0)));
    const ofLayer = steepestIn('euclidean', 1);
    const total = curvatures.reduce((sum, h) => sum + h, 0);
    const together = coupling.reduce((sum, ti) => sum + Math.hypot(...ti), 0) ** 2;
    return {
      dim: t.length,
      start: start.flat(),
      minimizer: t.map(() => 0),
      minimum: 0,
      objective: quadraticForm(
        matrix,
        t.map(() => 0),
      ),
      matrices: start.map(() => [1, width] as const),
      steepest(A, g, out) {
        const layer = start[0].map(() => A.of(0));
        for (let at = 0; at < g.length; at += width) {
          ofLayer(A, Array.from(g.slice(at, at + width)), layer);
          for (let j = 0; j < width; j++) out[at + j] = layer[j];
        }
      },
      constants: {
        L: safelyAbove(Math.max(...curvatures) + t.reduce((sum, ti) => sum + ti * ti, 0)),
        mu: Math.min(...curvatures) * (1 - 1e-14),
        C: safelyAbove(total + together),
        rho: safelyAbove(Math.sqrt(curvatures.length)),
      },
    };
  },
});
