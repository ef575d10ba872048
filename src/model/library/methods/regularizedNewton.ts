/** Newton's method, regularized by the norm of the gradient. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Newton's method with gradient regularization: `x+ = x - (∇²f(x) + sqrt(H*|∇f(x)|)*I)^-1*∇f(x)`. It stays at a
 * stationary point, where the matrix may be singular. The formulas are pseudocode.
 * Parameter: `H` (regularization constant).
 *
 * @experimental
 * @see Doikov, Chayti and Jaggi (2023), "Second-order optimization with lazy Hessians".
 */
export const regularizedNewton = method({
  title: "Newton's method, gradient regularization",
  latex: pseudocode`
    x_{k+1} = x_k - \left( \nabla^2 f(x_k) + \sqrt{H \|\nabla f(x_k)\|}\, I \right)^{-1} \nabla f(x_k)
  `,
  parameters: { H: ['scalar', 'H', '(0, inf)'] },

  init({ space, oracle }, { H: regularization }) {
    const A = space.coordinates.field;
    const gradient = space.zeros();
    const direction = space.zeros();
    return (x) => {
      oracle.gradient(x, gradient);
      const norm = A.sqrt(space.dot(gradient, gradient));
      if (A.compare(norm, A.of(0)) === 0) return;
      oracle.shiftedNewtonDirection(x, gradient, A.sqrt(A.mul(regularization, norm)), direction);
      space.subtractScaled(x, A.of(1), direction);
    };
  },
});
