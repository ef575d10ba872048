/** Methods with inexact gradients or directions. */

import { method } from '../../simulation/define/defineMethod.ts';

// d(x) is an approximation of the gradient at x. A theorem bounds its error by an assumption, such as 'relative-error'.

/**
 * Gradient descent with an inexact gradient `d(x)`.
 * Update: `x+ = x - eta*d(x)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Polyak (1987), "Introduction to optimization".
 */
export const inexactGradientDescent = method<'eta'>({
  title: 'Gradient descent with inexact gradients',
  steps: 'x+ = x - eta*d(x)',
});

/**
 * The inexact Newton method. `d(x) - ∇f(x)` is the residual of the Newton system.
 * Update: `x+ = x - ∇²f(x)^-1*d(x)`.
 *
 * @experimental
 * @see Dembo, Eisenstat and Steihaug (1982), "Inexact Newton methods".
 */
export const inexactNewton = method<never>({ title: 'Inexact Newton', steps: 'x+ = x - ∇²f(x)^-1*d(x)' });

/**
 * Exact line search along an inexact gradient `d(x)`.
 * Update: `t = argmin_s f(x - s*d(x))`; `x+ = x - t*d(x)`.
 *
 * @experimental
 * @see de Klerk, Glineur and Taylor (2017), arXiv:1606.09365.
 */
export const inexactSteepestDescent = method<never>({
  title: 'Gradient descent with inexact gradients and exact line search',
  steps: ['t = argmin_s f(x - s*d(x))', 'x+ = x - t*d(x)'],
});
