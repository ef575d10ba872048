/** The assumption that the objective is a quadratic function. */

import { assumption } from '../../problems/assumption.ts';

export const quadratic = assumption({
  axis: 'objective',
  definition: 'Quadratic function: the trapezoid rule integrates its gradient exactly along every segment.',
  holds: 'f(y) - f(x) = <∇f(x) + ∇f(y), y - x>/2',
});
