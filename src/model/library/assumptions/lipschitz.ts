/** The assumption that the objective is Lipschitz continuous. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const lipschitz = assumption({
  axis: 'objective',
  definition: 'Lipschitz continuity: every (sub)gradient has norm at most G. With @set, only on the feasible set.',
  // G must be positive, also for a constant function, because step sizes divide by it.
  holds: ['|∇f(x)| <= G', 'G > 0'],
  constants: { G: 'upper' },
  implies: [
    implication(['lipschitz'], 'lipschitz@set', ([G]) => [G]),
    implication(['lipschitz@each'], 'lipschitz', ([G]) => [G]),
  ],
});
