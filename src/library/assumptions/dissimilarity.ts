import { assumption } from '../../problems/assumption.js';

export const dissimilarity = assumption({
  axis: 'objective',
  definition:
    'Gradients of the components differ from their mean by zeta^2 in the mean square, at most and everywhere.',
  holds: 'mean_i |∇f_i(x) - ∇f(x)|^2 <= zeta2',
  constants: { zeta2: 'upper' },
});
