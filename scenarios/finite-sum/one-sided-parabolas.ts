import { roundedUp } from '../../src/numerics/gram.js';
import { planted } from '../../src/problems/functions/finiteSum.js';
import { halfSquare } from '../../src/problems/functions/links.js';
import { separable } from '../../src/problems/functions/ridges.js';
import { list, positive, real, record } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';

/**
 * Two components that are curved on opposite sides of the minimizer 0, with the opposite linear terms ±`linearTerm`. A
 * component's curvature and its linear term push in the same direction, so the second moment of the gradient exceeds
 * the sum of their separate contributions. The initial point is near the minimizer, where the noise dominates.
 */
export const oneSidedParabolas = scenario({
  title: 'Two components curved on opposite sides',
  satisfies: 'finite-sum convex@each smooth@each convex strongly-convex smooth minimizer variance-at-minimizer',
  instance: record(
    { curvature: positive(0.1, 10), linearTerm: list('d', real(1, 4)), start: list('d', real(-0.1, 0.1)) },
    { d: [1, 3] },
  ),

  build({ curvature, linearTerm, start }) {
    const curvatures = linearTerm.map(() => curvature);
    return planted(
      [separable(halfSquare(1), curvatures), separable(halfSquare(-1), curvatures)],
      { minimizer: start.map(() => 0), start, linearTerms: [linearTerm, linearTerm.map((t) => -t)] },
      {
        'finite-sum': [2],
        'convex@each': [],
        'smooth@each': [curvature],
        convex: [],
        'strongly-convex': [curvature / 2],
        smooth: [curvature / 2],
        minimizer: [],
        'variance-at-minimizer': [roundedUp(linearTerm.reduce((sum, t) => sum + t * t, 0))],
      },
    );
  },
});
