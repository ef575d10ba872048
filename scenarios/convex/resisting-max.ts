import { roundedUp } from '../../src/numerics/gram.js';
import { resistingMax as piece } from '../../src/problems/functions/resistingMax.js';
import { boxSet } from '../../src/problems/functions/sets.js';
import { integer, positive, record } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';

/**
 * f(x) = G max(max_i x_i, ||x - s 1|| - s sqrt(n)), x_0 = s 1: minimizer 0, minimum 0, D = s sqrt(n). The oracle answers
 * with the lowest index, so the best of n points is never below G s = G D / sqrt(n). The feasible set is the whole space.
 */
export const resistingMax = scenario({
  title: 'The max function that resists n subgradients',
  satisfies: 'convex lipschitz minimizer constrained nemirovski-worst',
  instance: record({ n: integer(1, 30), G: positive(0.1, 10), s: positive(0.1, 10) }),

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
      facts: {
        convex: [],
        lipschitz: [n === 1 ? G : roundedUp(G)],
        minimizer: [],
        constrained: [],
        'nemirovski-worst': [G],
      },
    };
  },
});
