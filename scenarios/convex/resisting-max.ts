import { scenario } from 'boundlab/define';
import { boxSet, count, positive, record, safelyAbove } from 'boundlab/functions';
import { resistingMax as piece } from '../shared/functions/resistingMax.ts';

/**
 * The worst Lipschitz convex function for n subgradients: `f(x) = G*max(max_i x_i, |x - x0| - s*sqrt(n))`, where all
 * coordinates of x0 are s. The minimum is 0 at 0. Ties go to the first coordinate, so the best of n points has at least
 * the value `G*s = G*D/sqrt(n)`.
 *
 * @experimental
 * @see Drori and Teboulle (2016), "An optimal variant of Kelley's cutting-plane method".
 */
export const resistingMax = scenario({
  title: 'The max function that resists n subgradients',
  formula: 'f(x) = G*max(max_i x_i, |x - (s, ..., s)| - s*sqrt(n))',
  satisfies: ['convex', 'lipschitz(G)', 'minimizer', 'constrained', 'nemirovski-worst(scale)'],
  instance: record({ n: count(1, 30), G: positive(0.1, 10), s: positive(0.1, 10) }),

  build({ n, G, s }) {
    const everywhere = new Array<number>(n).fill(Number.POSITIVE_INFINITY);
    return {
      dim: n,
      start: new Array<number>(n).fill(s),
      minimizer: new Array<number>(n).fill(0),
      minimum: 0,
      objective: piece(n, G, s),
      proximal: boxSet(
        everywhere.map((end) => -end),
        everywhere,
      ),
      constants: { G: n === 1 ? G : safelyAbove(G), scale: G },
    };
  },
});
