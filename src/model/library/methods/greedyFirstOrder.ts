/** The first-order method with an exact search over the span of its gradients. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * The greedy first-order method: `x_{k+1}` minimizes f over `x_0 + span(∇f(x_0), ..., ∇f(x_k))`. On quadratics it is
 * the conjugate gradient method. It stores two vectors for each iteration.
 * The formulas are pseudocode.
 * Parameter: `T` (horizon).
 *
 * @experimental
 * @see Nemirovski and Yudin (1983), "Problem complexity and method efficiency in optimization".
 */
export const greedyFirstOrder = method({
  title: 'Greedy first-order method',
  latex: 'x_{k+1} = \\arg\\min_{x_0 + \\operatorname{span}\\{\\nabla f(x_0), \\dots, \\nabla f(x_k)\\}} f',
  parameters: { T: ['integer', 'T', '[0, inf)'] },

  init({ space, oracle }, { T: steps }) {
    const one = space.scalar.of(1);
    const directions = Array.from({ length: 2 * steps }, () => space.zeros());
    return (x, k) => {
      const gradient = directions[2 * k];
      const move = directions[2 * k + 1];
      oracle.gradient(x, gradient);
      space.copy(move, x);
      oracle.subspaceSearch(x, directions.slice(0, 2 * k + 1), x);
      space.mix(move, space.scalar.neg(one), x, one);
    };
  },
});
