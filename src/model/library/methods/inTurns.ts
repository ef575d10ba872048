/** Distributed methods in which the workers update one after the other. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * Round-robin elastic averaging. In one iteration, each worker in turn sets `x_i+ = x_i - eta*∇f(x_i) - al*(x_i - x)`
 * and moves the center x by `al*(x_i - x)`.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `al` (pull on a worker), `p` (number of workers).
 *
 * @experimental
 * @see Zhang, Choromanska and LeCun (2015), arXiv:1412.6651.
 */
export const roundRobinEasgd = method({
  title: 'Elastic averaging in turns',
  latex: pseudocode`
    x_{i,0} = x_0
    z_0 = x_k
    x_{i,k+1} = x_{i,k} - \eta_k \nabla f(x_{i,k}) - \mathrm{al} (x_{i,k} - z_{i-1})
    z_i = z_{i-1} + \mathrm{al} (x_{i,k} - z_{i-1}) \text{ for } i = 1, \dots, p
    x_{k+1} = z_p
  `,
  parameters: { eta: ['schedule', 'eta'], al: ['scalar', 'al', '(-inf, inf)'], p: ['integer', 'p', '[1, inf)'] },

  variables: { x_i: 'family' },
  init({ space, oracle, start }, { eta: stepSize, al: elasticity, p: count }) {
    const one = space.scalar.of(1);
    const grad = space.zeros();
    const away = space.zeros();
    const workers = Array.from({ length: count }, () => space.zeros());
    for (const local of workers) space.copy(local, start);
    const step = (x: typeof grad, k: number): void => {
      for (const local of workers) {
        oracle.gradient(local, grad);
        space.copy(away, local);
        space.subtractScaled(away, one, x);
        space.subtractScaled(local, stepSize(k), grad);
        space.subtractScaled(local, elasticity, away);
        space.addScaled(x, elasticity, away);
      }
    };
    return { step, views: { x_i: workers } };
  },
});
