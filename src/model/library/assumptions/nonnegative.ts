/** The assumption that the objective, or each loss, is nonnegative. */

import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const nonnegative = assumption({
  axis: 'objective',
  definition: 'Nonnegative values. With @each, the loss of every example is nonnegative.',
  holds: 'f(x) >= 0',
  implies: [implication(['nonnegative@each'], 'nonnegative', () => [])],
});
