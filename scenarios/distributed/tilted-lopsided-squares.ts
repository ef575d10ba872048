/** Two workers whose separate minimizers do not average to the common one. */

import { scenario } from 'boundlab/define';
import { linear, positive, real, record, safelyAbove, sumObjective } from 'boundlab/functions';
import { lopsidedSquare } from '../strongly-convex/lopsided-square.ts';

/**
 * Two workers have the losses `f(x) + tilt*x` and `f(x) - tilt*x`, where f has the curvature 1 for x > 0, and `low`
 * otherwise. @experimental
 */
export const tiltedLopsidedSquares = scenario({
  title: 'Piecewise quadratic with opposite tilts for two workers',
  formula: 'f_i(x) = (max(x, 0)^2 + min(low, 1)*min(x, 0)^2)/2 +- tilt*x',
  satisfies: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'dissimilarity(zeta2)', 'minimizer'],
  experimentOnly: true,
  instance: record({ low: positive(0.05, 1), tilt: positive(0.1, 5), start: real(-5, 5) }),

  build({ low, tilt, start }) {
    const common = lopsidedSquare.build({ curvature: 1, low, start: [start] });
    return {
      ...common,
      components: [tilt, -tilt].map((slope) => sumObjective([common.objective!, linear([slope])])),
      constants: { n: 2, mu: Math.min(1, low), L: 1, zeta2: safelyAbove(tilt * tilt) },
    };
  },
});
