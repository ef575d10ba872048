/** The general first-order method with fixed coefficients, for lower bounds. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * A method with `x_{k+1} = x_k - sum_i w_ki*∇f(x_i)` and arbitrary fixed weights. In lower bounds, it represents every
 * method that stays in the span of its gradients. It stores one vector for each iteration.
 * The formulas are pseudocode.
 * Parameter: `T` (horizon).
 *
 * @experimental
 * @see Nesterov (2018), "Lectures on convex optimization".
 */
export const anyFirstOrder = method({
  title: 'Any first-order method',
  latex: 'x_{k+1} \\in x_0 + \\operatorname{span}\\{\\nabla f(x_0), \\dots, \\nabla f(x_k)\\}',
  parameters: { T: ['integer', 'T', '[0, inf)'] },

  init({ space, oracle }, { T: steps }) {
    const gradients = Array.from({ length: steps }, () => space.zeros());
    return (x, k) => {
      oracle.gradient(x, gradients[k]);
      // The weights are arbitrary but mostly positive, so that the method descends and reaches new coordinates.
      for (let i = 0; i <= k; i++) {
        const weight = (1 + 2 * Math.cos((i + 1) * (k + 1) ** 2)) / (4 * (k + 1 - i) ** 2);
        space.subtractScaled(x, space.scalar.of(weight), gradients[i]);
      }
    };
  },
});
