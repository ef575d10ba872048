/** The assumption that the objective has a finite infimum. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const boundedBelow = assumption({
  axis: 'objective',
  definition: 'Bounded below: the infimum f* is finite and known, but need not be attained.',
  holds: 'f(x) >= f*',
  implies: [implication(['minimizer'], 'bounded-below', () => [])],
});
