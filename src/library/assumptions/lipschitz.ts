import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const lipschitz = assumption({
  axis: 'objective',
  definition: 'Every (sub)gradient of f is at most G long; with @set, at the points of the feasible set.',
  // Steps are measured in D/G. A constant function is Lipschitz for any G, and is to say one above 0.
  holds: ['|∇f(x)| <= G', 'G > 0'],
  constants: { G: 'upper' },
  implies: [
    implication(['lipschitz'], 'lipschitz@set', ([G]) => [G]),
    implication(['lipschitz@each'], 'lipschitz', ([G]) => [G]),
  ],
});
