/** Methods for online convex optimization. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * Online gradient descent. The loss of the current round is l.
 * Update: `x+ = proj(x - eta*∇l(x))`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Zinkevich (2003), "Online convex programming and generalized infinitesimal gradient ascent".
 */
export const onlineGradientDescent = method<'eta'>({
  title: 'Online gradient descent',
  steps: 'x+ = proj(x - eta*∇l(x))',
});

/**
 * Exponentiated gradient: online mirror descent with the entropy, on the simplex.
 * Update: `w = x*exp(-eta*∇l(x))`; `x+ = |x|_1/|w|_1*w`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Kivinen and Warmuth (1997), "Exponentiated gradient versus gradient descent for linear predictors".
 */
export const exponentiatedGradient = method<'eta'>({
  title: 'Exponentiated gradient',
  steps: ['w = x*exp(-eta*∇l(x))', 'x+ = |x|_1/|w|_1*w'],
});
