/** SGD that samples the components without replacement. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Random reshuffling. One iteration applies `x = x - eta*∇f_i(x)` for every component, in a new random order.
 * The formulas are pseudocode.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Mishchenko, Khaled and Richtárik (2020), arXiv:2006.05988.
 */
export const randomReshuffling = method({
  title: 'Random reshuffling',
  latex: pseudocode`
    \pi \text{: a new uniformly random order of } 1, \dots, n
    y_0 = x_k
    y_i = y_{i-1} - \eta_k \nabla f_{\pi_i}(y_{i-1}) \text{ for } i = 1, \dots, n
    x_{k+1} = y_n
  `,
  parameters: { eta: ['schedule', 'eta'] },

  init({ space, oracle, streams }, { eta: stepSize }) {
    const grad = space.zeros();
    const stream = streams.of('order');
    const order = Array.from({ length: oracle.components }, (_, i) => i);
    return (x, k) => {
      order.sort((i, j) => i - j);
      for (let left = order.length; left > 0; left--) {
        const at = left === 1 ? 0 : stream.index(left);
        oracle.component(order[at], x, grad);
        [order[at], order[left - 1]] = [order[left - 1], order[at]];
        space.subtractScaled(x, stepSize(k), grad);
      }
    };
  },
});
