/** The basic assumptions on stochastic gradients. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const unbiased = assumption({
  axis: 'noise',
  definition: 'Unbiased stochastic gradient, conditionally on the past.',
  holds: 'E[g(x)] = ∇f(x)',
});

export const boundedVariance = assumption({
  axis: 'noise',
  definition: 'Bounded variance of the stochastic gradient, summed over the coordinates.',
  holds: 'E[|g(x) - ∇f(x)|^2] <= sigma2',
  constants: { sigma2: 'upper' },
  ranges: { sigma2: 'sigma2 >= 0' },
  implies: [implication(['additive-noise'], 'bounded-variance', ([sigma2]) => [sigma2])],
});

export const sameNoise = assumption({
  axis: 'noise',
  definition: 'Shared noise: one sample can be queried at two points, and has the same noise at both.',
  holds: 'g(x) - ∇f(x) = g(y) - ∇f(y)',
  implies: [implication(['additive-noise'], 'same-noise', () => [])],
});

export const additiveNoise = assumption({
  axis: 'noise',
  definition: 'Additive noise that does not depend on the point, with variance exactly sigma2.',
  holds: ['E[g(x)] = ∇f(x)', 'E[|g(x) - ∇f(x)|^2] = sigma2'],
  constants: { sigma2: 'exact' },
  ranges: { sigma2: 'sigma2 >= 0' },
});
