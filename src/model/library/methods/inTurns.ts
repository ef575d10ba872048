/** Distributed methods in which the workers update one after the other. */

import { method } from '../../simulation/defineMethod.js';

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
  latex: '(x^i, x) \\leftarrow (x^i - \\eta g^i - \\alpha (x^i - x),\\; x + \\alpha (x^i - x)),\\; i = 1, \\dots, p',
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
