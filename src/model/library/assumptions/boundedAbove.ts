/** The assumption that the objective is a bounded function. */

import { assumption } from '../../problems/assumption.ts';

export const boundedAbove = assumption({
  axis: 'objective',
  definition: 'Bounded loss: the optimality gap is at most F everywhere. Only a constant function is also convex.',
  holds: 'f(x) - f* <= F',
  constants: { F: 'upper' },
});
