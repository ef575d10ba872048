/** The assumption that the objective is weakly convex. */

import { assumption } from '../../problems/assumption.ts';
import { forEachFunction } from '../../problems/facts.ts';

export const weaklyConvex = assumption({
  axis: 'objective',
  definition: 'Weak convexity: f + rho/2 |x|^2 is convex.',
  holds: 'f(y) >= f(x) + <∇f(x), y - x> - rho/2*|y - x|^2',
  constants: { rho: 'upper' },
  implies: forEachFunction('smooth', 'weakly-convex', ([L]) => [L]),
});
