import { assumption } from '../../problems/assumption.js';
import { implication } from '../../problems/facts.js';

export const quasarConvex = assumption({
  axis: 'objective',
  definition: 'The gradient points home, below the level of the start. At gamma = 1 f is star-convex.',
  holds: '<∇f(x), x - x*> >= gamma*(f(x) - f*) when f(x) <= f(x0)',
  constants: { gamma: 'lower' },
  implies: [implication(['convex', 'minimizer'], 'quasar-convex', () => [1])],
});
