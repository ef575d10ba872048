/** Coordinate descent in a fixed cyclic order. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Cyclic coordinate descent. One iteration applies `x = x - eta*∇_i f(x)` for i = 1, ..., n in turn.
 * The formulas are pseudocode.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Beck and Tetruashvili (2013), "On the convergence of block coordinate descent type methods".
 */
export const cyclicCoordinateDescent = method({
  title: 'Cyclic coordinate descent',
  latex: pseudocode`
    y_0 = x_k
    e_i \text{: the unit vector of the coordinate } i
    y_i = y_{i-1} - \eta \nabla_i f(y_{i-1}) e_i \text{ for } i = 1, \dots, n
    x_{k+1} = y_n
  `,
  parameters: { eta: ['scalar', 'eta', '(-inf, inf)'] },

  init({ space, oracle }, { eta: stepSize }) {
    const derivative = space.zeros();
    return (x) => {
      for (let i = 0; i < oracle.coordinates; i++) {
        oracle.partialGradient(i, x, derivative);
        space.subtractScaled(x, stepSize, derivative);
      }
    };
  },
});
