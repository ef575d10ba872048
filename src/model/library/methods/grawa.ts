/** Gradient-based weighted averaging of workers. */

import { method } from '../../simulation/defineMethod.js';

/**
 * GRAWA: `x_i+ = x_i - eta*g_i(x_i) - alpha*(x_i - z)`, where the center z weights each worker by the inverse norm of its
 * gradient. The iterate is the plain mean of the workers.
 * Parameters: `eta` (step size), `alpha` (pull), `p` (number of workers).
 *
 * @see Dimlioglu and Choromanska (2024), arXiv:2403.04206.
 */
export const grawa = method({
  title: 'Gradient-based weighted averaging',
  latex:
    'x^i_{k+1} = x^i_k - \\eta g^i_k - \\alpha (x^i_k - \\sum_j w_j x^j_k),\\; w_j \\propto 1/\\|\\nabla f(x^j_k)\\|,\\; x_k = \\frac{1}{p} \\sum_i x^i_k',
  parameters: { eta: ['schedule', 'eta'], alpha: ['scalar', 'alpha'], p: ['integer', 'p'] },

  variables: { x_i: 'family' },
  init({ space, oracle, start, streams }, { eta: stepSize, alpha: pull, p: count }) {
    const { of, add, sub, div, min, sqrt, compare } = space.scalar;
    const gradient = space.zeros();
    const center = space.zeros();
    const workers = Array.from({ length: count }, () => space.zeros());
    const ofWorker = workers.map((_, i) => streams.of('worker', i));
    for (const local of workers) space.copy(local, start);
    const updateCenter = (): void => {
      const norms = workers.map((local) => {
        oracle.gradient(local, gradient);
        return sqrt(space.dot(gradient, gradient));
      });
      // Relative to the smallest norm, the weights are also defined if a worker is stationary.
      const smallest = norms.reduce((a, b) => min(a, b));
      const weights = norms.map((norm) => (compare(norm, smallest) > 0 ? div(smallest, norm) : of(1)));
      const total = weights.reduce((a, b) => add(a, b));
      space.scale(center, of(0));
      for (const [i, local] of workers.entries()) space.addScaled(center, div(weights[i], total), local);
    };
    return {
      views: { x_i: workers },
      step(x, k) {
        updateCenter();
        space.scale(x, of(0));
        for (const [i, local] of workers.entries()) {
          oracle.sample(local, gradient, ofWorker[i]);
          space.mix(local, sub(of(1), pull), center, pull);
          space.subtractScaled(local, stepSize(k), gradient);
          space.addScaled(x, div(of(1), of(count)), local);
        }
      },
    };
  },
});

/**
 * GRAWA with the center as the iterate. No worker may be stationary.
 * Update: `i = 1..p`; `x_i+ = x_i - eta*g_i(x_i) - alpha*(x_i - x)`; `x+ = (sum_i x_i+/|∇f(x_i+)|)/(sum_i 1/|∇f(x_i+)|)`.
 * Parameters: `p` (number of workers), `eta` (step size), `alpha` (pull).
 *
 * @see Dimlioglu and Choromanska (2024), arXiv:2403.04206.
 */
export const grawaAtCenter = method({
  title: 'Gradient-based weighted averaging, at the center',
  steps: [
    'i = 1..p',
    'x_i+ = x_i - eta*g_i(x_i) - alpha*(x_i - x)',
    'x+ = (sum_i x_i+/|∇f(x_i+)|)/(sum_i 1/|∇f(x_i+)|)',
  ],
});
