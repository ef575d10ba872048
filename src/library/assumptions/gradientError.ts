import { assumption } from '../../problems/assumption.js';

export const relativeError = assumption({
  axis: 'noise',
  definition: 'The oracle gives some d(x) near the gradient, as close as that is short, in every run.',
  holds: '|d(x) - ∇f(x)| <= eps*|∇f(x)|',
  constants: { eps: 'upper' },
});

export const absoluteError = assumption({
  axis: 'noise',
  definition: 'The oracle gives some d(x) near the gradient, in every run.',
  holds: '|d(x) - ∇f(x)| <= delta',
  constants: { delta: 'upper' },
});
