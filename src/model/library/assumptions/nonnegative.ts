/** The assumption that the objective, or each loss, is nonnegative. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const nonnegative = assumption({
  axis: 'objective',
  definition: 'Nonnegative values. With @each, the loss of every example is nonnegative.',
  holds: 'f(x) >= 0',
  implies: [implication(['nonnegative@each'], 'nonnegative', () => [])],
});
