import { hyperbolicCosine } from '../../src/problems/functions/links.js';
import { ridges } from '../../src/problems/functions/ridges.js';
import { positive, real, record } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';

/** `f(x) = cosh(steepness*x) - 1`, which is (L0, L1)-smooth with `L0 = steepness^2` and `L1 = steepness`. */
export const hyperbolicBowl = scenario({
  title: 'Hyperbolic cosine',
  formula: 'f(x) = cosh(steepness*x) - 1',
  satisfies: 'convex generalized-smooth minimizer',
  instance: record({ steepness: positive(0.1, 4), start: real(-4, 4) }),

  build: ({ steepness, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: ridges(hyperbolicCosine, [[steepness]]),
    facts: { convex: [], 'generalized-smooth': [steepness ** 2, steepness], minimizer: [] },
  }),
});
