/** Assumptions on inexact gradients with deterministic errors. */

import { assumption } from '../../problems/assumption.ts';

export const relativeError = assumption({
  axis: 'noise',
  definition: 'Inexact gradient d(x) with relative error at most eps, in every run.',
  holds: '|d(x) - ∇f(x)| <= eps*|∇f(x)|',
  constants: { eps: 'upper' },
  ranges: { eps: 'eps >= 0' },
});

export const absoluteError = assumption({
  axis: 'noise',
  definition: 'Inexact gradient d(x) with absolute error at most delta, in every run.',
  holds: '|d(x) - ∇f(x)| <= delta',
  constants: { delta: 'upper' },
  ranges: { delta: 'delta >= 0' },
});
