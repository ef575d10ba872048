import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const lipschitz = assumption({
  axis: 'objective',
  definition: 'Lipschitz continuity: every (sub)gradient has norm at most G. With @set, only on the feasible set.',
  // Steps are measured in D/G. A constant function is Lipschitz for any G, and is to say one above 0.
  holds: ['|∇f(x)| <= G', 'G > 0'],
  constants: { G: 'upper' },
  implies: [
    implication(['lipschitz'], 'lipschitz@set', ([G]) => [G]),
    implication(['lipschitz@each'], 'lipschitz', ([G]) => [G]),
  ],
});
