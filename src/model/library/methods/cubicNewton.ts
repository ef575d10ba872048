/** Newton's method with cubic regularization. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Newton's method with cubic regularization: `x+ = x + argmin_d (<∇f(x), d> + <d, ∇²f(x)*d>/2 + M/6*|d|^3)`.
 * The formulas are pseudocode.
 * Parameter: `M` (regularization constant).
 *
 * @experimental
 * @see Nesterov and Polyak (2006), "Cubic regularization of Newton method and its global performance".
 */
export const cubicNewton = method({
  title: "Newton's method, cubic regularization",
  latex: pseudocode`
    x_{k+1} = x_k + \operatorname*{argmin}_v \left( \langle \nabla f(x_k), v \rangle + \tfrac{1}{2} v^\top \nabla^2 f(x_k) v + \tfrac{M}{6} \|v\|^3 \right)
  `,
  parameters: { M: ['scalar', 'M', '(0, inf)'] },

  init({ space, oracle }, { M: regularization }) {
    const grad = space.zeros();
    const step = space.zeros();
    return (x) => {
      oracle.gradient(x, grad);
      oracle.cubicStep(x, grad, regularization, step);
      space.addScaled(x, space.scalar.of(1), step);
    };
  },
});
