/** Gradient descent with the Armijo line search. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';
import { backtracking } from '../searchDirections.ts';

/**
 * Gradient descent with the largest step size `eta = s*b^j` such that `f(x - eta*∇f(x)) <= f(x) - c*eta*|∇f(x)|^2`.
 * Claims can use the last gradient `d-` and the last step size `step`.
 * The formulas are pseudocode.
 * Parameters: `s` (first trial step size), `b` (shrink factor), `c` (Armijo constant).
 *
 * @experimental
 * @see Armijo (1966), "Minimization of functions having Lipschitz continuous first partial derivatives".
 */
export const backtrackingGradientDescent = method({
  title: 'Gradient descent with backtracking',
  latex: pseudocode`
    d_k = \nabla f(x_k)
    x_{k+1} = x_k - \eta_k d_k
    \eta_k \text{: the first of } s, s b, s b^2, \dots \text{ with } f(x_{k+1}) \le f(x_k) - c \eta_k \|d_k\|^2
  `,
  parameters: { s: ['scalar', 's', '(0, inf)'], b: ['scalar', 'b', '(0, 1)'], c: ['scalar', 'c', '[0, 1)'] },

  variables: { 'd-': 'vector', s: 'scalar' },
  init({ space, oracle }, { s: first, b: shrink, c: decrease }) {
    const { scalar } = space;
    const gradient = space.zeros();
    const search = backtracking(space, (x) => oracle.value(x), first, shrink);
    let acceptedStep = scalar.of(0);
    return {
      views: { 'd-': gradient, s: () => acceptedStep },
      step(x) {
        oracle.gradient(x, gradient);
        acceptedStep = search(x, gradient, scalar.mul(decrease, space.dot(gradient, gradient)));
      },
    };
  },
});
