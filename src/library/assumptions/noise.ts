import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const unbiased = assumption({
  axis: 'noise',
  definition: 'The stochastic gradient has the gradient as its mean, given the past.',
  holds: 'E[g(x)] = ∇f(x)',
});

export const boundedVariance = assumption({
  axis: 'noise',
  definition: 'The stochastic gradient is off by sigma at most in the mean square, in total over the coordinates.',
  holds: 'E[|g(x) - ∇f(x)|^2] <= sigma2',
  constants: { sigma2: 'upper' },
  implies: [implication(['additive-noise'], 'bounded-variance', ([sigma2]) => [sigma2])],
});

export const sameNoise = assumption({
  axis: 'noise',
  definition: 'One sample can be asked at two points, and has the same noise at both.',
  holds: 'g(x) - ∇f(x) = g(y) - ∇f(y)',
  implies: [implication(['additive-noise'], 'same-noise', () => [])],
});

export const additiveNoise = assumption({
  axis: 'noise',
  definition:
    'The stochastic gradient is off by noise that does not depend on the point, and has variance sigma^2 exactly.',
  holds: ['E[g(x)] = ∇f(x)', 'E[|g(x) - ∇f(x)|^2] = sigma2'],
  constants: { sigma2: 'exact' },
});
