import { assumption } from '../../problems/assumption.js';

export const quadratic = assumption({
  axis: 'objective',
  definition: 'f is a quadratic: its value is the trapezoid rule of its gradient along every segment.',
  holds: 'f(y) - f(x) = <∇f(x) + ∇f(y), y - x>/2',
});
