import { scenario } from 'boundlab/define';
import { positive, real, record, ridges } from 'boundlab/functions';
import { exponentialGrowth } from '../shared/functions/links.ts';

/**
 * `f(x) = exp(steepness*|x|) - 1 - steepness*|x|`, whose curvature is `L0 + L1*|f'(x)|` at every point, with
 * `L0 = steepness^2` and `L1 = steepness`. It is the extremal function of (L0, L1)-smoothness.
 * @experimental
 */
export const exponentialBowl = scenario({
  title: 'Exponential bowl',
  formula: 'f(x) = exp(steepness*|x|) - 1 - steepness*|x|',
  satisfies: ['convex', 'generalized-smooth(L0, L1)', 'minimizer'],
  onlyFor: [['generalized-smooth']],
  instance: record({ steepness: positive(0.1, 4), start: real(-4, 4) }),

  build: ({ steepness, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: ridges(exponentialGrowth, [[steepness]]),
    constants: { L0: steepness ** 2, L1: steepness },
  }),
});
