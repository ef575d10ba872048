/** The assumption of quasar convexity, a weakening of convexity toward the minimizer. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

export const quasarConvex = assumption({
  axis: 'objective',
  definition: 'Quasar convexity on the initial sublevel set. gamma = 1 is star convexity.',
  holds: '<∇f(x), x - x*> >= gamma*(f(x) - f*) when f(x) <= f(x0)',
  constants: { gamma: 'lower' },
  implies: [implication(['convex', 'minimizer'], 'quasar-convex', () => [1])],
});
