/** The assumption that the objective is L-smooth. */

import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const smooth = assumption({
  axis: 'objective',
  definition: 'Smoothness: the gradient is L-Lipschitz.',
  holds: '|∇f(x) - ∇f(y)| <= L*|x - y|',
  constants: { L: 'upper' },
  implies: [implication(['smooth@each'], 'smooth', ([L]) => [L])],
});
