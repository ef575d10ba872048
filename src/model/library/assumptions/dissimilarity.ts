/** The assumption that the gradients of the components f_i stay near their mean. */

import { assumption } from '../../problems/assumption.ts';

export const dissimilarity = assumption({
  axis: 'objective',
  definition: 'Bounded gradient dissimilarity (heterogeneity) of the components.',
  holds: 'mean_i |∇f_i(x) - ∇f(x)|^2 <= zeta2',
  constants: { zeta2: 'upper' },
});
