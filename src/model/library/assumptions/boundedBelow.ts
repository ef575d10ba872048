/** The assumption that the objective has a finite infimum. */

import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const boundedBelow = assumption({
  axis: 'objective',
  definition: 'Bounded below: the infimum f* is finite and known, but need not be attained.',
  holds: 'f(x) >= f*',
  implies: [implication(['minimizer'], 'bounded-below', () => [])],
});
