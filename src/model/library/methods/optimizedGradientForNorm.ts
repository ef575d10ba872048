/** The method OGM-G, and the weights of its momentum terms. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { MethodContext } from '../../definitions/methodContext.ts';
import { scalarFunctionOf } from '../../definitions/methodContext.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Returns the horizon + 1 weights t_0 = 1 and t_{k+1} = (1 + sqrt(1 + 4 t_k^2))/2. The last one has 8 in place of 4.
 */
function weights({ space: { scalar } }: MethodContext, horizon: number): Scalar[] {
  const inner = scalarFunctionOf(scalar, '(1 + sqrt(1 + 4*t^2)) / 2', 't');
  const last = scalarFunctionOf(scalar, '(1 + sqrt(1 + 8*t^2)) / 2', 't');
  const all = [scalar.of(1)];
  for (let k = 1; k <= horizon; k++) all.push((k < horizon ? inner : last)(all[k - 1]));
  return all;
}

/**
 * OGM-G, the time reversal of the optimized gradient method. It minimizes the worst-case gradient norm after T
 * iterations.
 * Parameters: `eta` (step size), `T` (horizon).
 *
 * @experimental
 * @see Kim and Fessler (2021), arXiv:1803.06600.
 */
export const optimizedGradientForNorm = method({
  title: 'Optimized gradient method for the gradient norm',
  latex: pseudocode`
    y_0 = x_0
    t_T = 1
    t_k = \tfrac{1 + \sqrt{1 + 4 t_{k+1}^2}}{2} \text{, with } 8 \text{ in place of } 4 \text{ for } k = 0
    y_{k+1} = x_k - \eta \nabla f(x_k)
    x_{k+1} = y_{k+1} + \tfrac{(t_k - 1)(2 t_{k+1} - 1)}{t_k (2 t_k - 1)} (y_{k+1} - y_k) + \tfrac{2 t_{k+1} - 1}{2 t_k - 1} (y_{k+1} - x_k)
  `,
  parameters: { eta: ['scalar', 'eta', '(-inf, inf)'], T: ['integer', 'T', '[0, inf)'] },

  init(context, { eta: stepSize, T: horizon }) {
    const { space, oracle, start } = context;
    const { add, of, neg } = space.scalar;
    const theta = weights(context, horizon).reverse();
    const ratio = scalarFunctionOf(space.scalar, '(2*b - 1) / (2*a - 1)', 'a', 'b');
    const inner = scalarFunctionOf(space.scalar, '(a - 1) * (2*b - 1) / (a * (2*a - 1))', 'a', 'b');
    const grad = space.zeros();
    const previousY = space.zeros();
    const nextY = space.zeros();
    space.copy(previousY, start);
    return (x, k) => {
      oracle.gradient(x, grad);
      space.copy(nextY, x);
      space.subtractScaled(nextY, stepSize, grad);
      const inertia = inner(theta[k], theta[k + 1]);
      const correction = ratio(theta[k], theta[k + 1]);
      space.mix(x, neg(correction), nextY, add(add(of(1), inertia), correction));
      space.subtractScaled(x, inertia, previousY);
      space.copy(previousY, nextY);
    };
  },
});
