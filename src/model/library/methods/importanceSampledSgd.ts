/** SGD that samples the components in proportion to their smoothness. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * SGD with importance sampling. It draws component i with probability proportional to its smoothness `L_i`, and sets
 * `x+ = x - eta*mean(L)/L_i*∇f_i(x)`.
 * The formulas are pseudocode.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Needell, Srebro and Ward (2014), arXiv:1310.5715.
 */
export const importanceSampledSgd = method({
  title: 'SGD that draws by curvature',
  latex: pseudocode`
    \bar L = \tfrac{1}{n} \sum_{j=1}^n L_j
    i_k \text{: drawn independently, with } \mathbb{P}[i_k = j] = \tfrac{L_j}{n \bar L}
    x_{k+1} = x_k - \eta_k \tfrac{\bar L}{L_{i_k}} \nabla f_{i_k}(x_k)
  `,
  parameters: { eta: ['schedule', 'eta'] },

  init({ space, oracle, streams }, { eta: stepSize }) {
    const { scalar } = space;
    const grad = space.zeros();
    const stream = streams.of('sample');
    const urn = Array.from({ length: oracle.components }, (_, i) =>
      new Array<number>(oracle.samplingWeight(i)).fill(i),
    ).flat();
    const mean = scalar.div(scalar.of(urn.length), scalar.of(oracle.components));
    return (x, k) => {
      const i = urn[stream.index(urn.length)];
      oracle.component(i, x, grad);
      space.subtractScaled(x, scalar.mul(stepSize(k), scalar.div(mean, scalar.of(oracle.samplingWeight(i)))), grad);
    };
  },
});
