/** The assumption that the objective is L-smooth. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const smooth = assumption({
  axis: 'objective',
  definition: 'Smoothness: the gradient is L-Lipschitz.',
  holds: '|∇f(x) - ∇f(y)| <= L*|x - y|',
  constants: { L: 'upper' },
  implies: [implication(['smooth@each'], 'smooth', ([L]) => [L])],
});
