import { scenario } from 'boundlab';
import { list, positive, real, record, ridges } from 'boundlab/functions';
import { hyperbolicCosine, planted } from 'boundlab/internal';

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

/** Each component is such a bowl in its own coordinate. */
export const hyperbolicComponents = scenario({
  title: 'Hyperbolic cosines, each in its own coordinate',
  formula: 'f_i(x) = cosh(steepness*x_i) - 1',
  satisfies: 'finite-sum convex@each generalized-smooth@each minimizer',
  onlyFor: [['generalized-smooth@each']],
  instance: record({ steepness: positive(0.1, 4), start: list('n', real(-4, 4)) }, { n: [1, 4] }),

  build({ steepness, start }) {
    const zeros = start.map(() => 0);
    const bowls = start.map((_, i) => ridges(hyperbolicCosine, [zeros.with(i, steepness)]));
    const facts = {
      'finite-sum': [start.length],
      'convex@each': [],
      'generalized-smooth@each': [steepness ** 2, steepness],
      minimizer: [],
    };
    return planted(bowls, { minimizer: zeros, start }, facts);
  },
});
