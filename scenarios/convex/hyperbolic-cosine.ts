import { scenario } from 'boundlab/define';
import { list, positive, real, record, ridges } from 'boundlab/functions';
import { planted } from '../shared/functions/finiteSum.ts';
import { hyperbolicCosine } from '../shared/functions/links.ts';

/**
 * `f(x) = cosh(steepness*x) - 1`, which is (L0, L1)-smooth with `L0 = steepness^2` and `L1 = steepness`. @experimental
 */
export const hyperbolicBowl = scenario({
  title: 'Hyperbolic cosine',
  formula: 'f(x) = cosh(steepness*x) - 1',
  satisfies: ['convex', 'generalized-smooth(L0, L1)', 'minimizer'],
  instance: record({ steepness: positive(0.1, 4), start: real(-4, 4) }),

  build: ({ steepness, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: ridges(hyperbolicCosine, [[steepness]]),
    constants: { L0: steepness ** 2, L1: steepness },
  }),
});

/** Each component is such a bowl in its own coordinate. @experimental */
export const hyperbolicComponents = scenario({
  title: 'Hyperbolic cosines, each in its own coordinate',
  formula: 'f_i(x) = cosh(steepness*x_i) - 1',
  satisfies: ['finite-sum(n)', 'convex@each', 'generalized-smooth(L0, L1)@each', 'minimizer'],
  onlyFor: [['generalized-smooth@each']],
  instance: record({ steepness: positive(0.1, 4), start: list('n', real(-4, 4)) }, { n: [1, 4] }),

  build({ steepness, start }) {
    const zeros = start.map(() => 0);
    const bowls = start.map((_, i) => ridges(hyperbolicCosine, [zeros.with(i, steepness)]));
    const constants = { n: start.length, L0: steepness ** 2, L1: steepness };
    return planted(bowls, { minimizer: zeros, start }, constants);
  },
});
