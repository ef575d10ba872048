/** Gradient descent and SGD with stale gradients. */

import { method } from '../../simulation/define/defineMethod.ts';
import { pseudocode } from '../pseudocode.ts';

/**
 * SGD with a fixed delay: `x_{k+1} = x_k - eta*g(x_{k-tau})`, where the iterates before the start equal `x_0`. Without
 * noise, g is the gradient.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `tau` (delay in iterations).
 *
 * @experimental
 * @see Arjevani, Shamir and Srebro (2020), arXiv:1806.10188.
 */
export const delayedGradientDescent = method({
  title: 'Gradient descent with a fixed delay',
  latex: pseudocode`
    x_j = x_0 \text{ for } j < 0
    x_{k+1} = x_k - \eta_k g(x_{k-\tau})
    g \text{: a stochastic gradient on a new sample, or without noise } \nabla f
  `,
  parameters: { eta: ['schedule', 'eta'], tau: ['integer', 'tau', '[0, inf)'] },

  init({ space, oracle, start, streams }, { eta: stepSize, tau: delay }) {
    const grad = space.zeros();
    const stream = streams.of('sample');
    /** past[j] = x_{k-1-j} */
    const past = Array.from({ length: delay }, () => space.zeros());
    for (const x of past) space.copy(x, start);
    const step = (x: typeof start, k: number): void => {
      oracle.sample(past.at(-1) ?? x, grad, stream);
      if (delay > 0) {
        // The oldest vector becomes the newest, so that a step copies one vector for any delay.
        past.unshift(past.pop()!);
        space.copy(past[0], x);
      }
      space.subtractScaled(x, stepSize(k), grad);
    };
    return { step, views: { past } };
  },
});
