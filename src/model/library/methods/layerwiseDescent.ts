/** Descent with a normalized step for each layer. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * A variant of LARS without momentum. Each layer `x_i` moves along its normalized stochastic gradient by
 * `eta*min(max(|x_i|, s), S)`. The direction is that of steepest descent in the problem's norm. It is the direction of
 * LARS if that norm is the largest Euclidean norm of a layer.
 * The formulas are pseudocode.
 * Parameters: `eta` (relative step length), `s` (lower limit of the layer's norm), `S` (its upper limit).
 *
 * @experimental
 * @see You et al. (2020), arXiv:1904.00962.
 */
export const layerwiseDescent = method({
  title: 'Layer-wise normalized descent',
  latex: pseudocode`
    u_k \text{: a minimizer of } \langle g(x_k), \cdot \rangle \text{ on the unit ball of the norm of the steps}
    x_{k+1}^{(i)} = x_k^{(i)} + \eta_k \min\{\max\{\|x_k^{(i)}\|, s\}, S\} u_k^{(i)} \text{ for each layer } i
  `,
  parameters: { eta: ['schedule', 'eta'], s: ['scalar', 's', '[0, inf)'], S: ['scalar', 'S', '[0, inf)'] },

  init({ space, oracle, streams }, { eta: stepSize, s: least, S: most }) {
    const { scalar } = space;
    const stream = streams.of('sample');
    const { read, write } = space.coordinates;
    const grad = space.zeros();
    const direction = space.zeros();
    return (x, k) => {
      oracle.sample(x, grad, stream);
      oracle.steepest(grad, direction);
      const weights = read(x);
      const along = read(direction);
      const eta = stepSize(k);
      let first = 0;
      for (const [rows, columns] of oracle.matrixShapes) {
        const end = first + rows * columns;
        const square = weights.slice(first, end).reduce((sum, w) => scalar.add(sum, scalar.mul(w, w)), scalar.of(0));
        const length = scalar.sqrt(square);
        const step = scalar.mul(eta, scalar.min(scalar.compare(length, least) < 0 ? least : length, most));
        for (; first < end; first++) weights[first] = scalar.add(weights[first], scalar.mul(step, along[first]));
      }
      write(x, weights);
    };
  },
});
