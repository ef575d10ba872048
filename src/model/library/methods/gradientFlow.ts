/** The continuous-time limit of gradient descent. */

import { method } from '../../simulation/defineMethod.js';

/**
 * The gradient flow `dx/dt = -∇f(x)`, observed at the times `k*tau`.
 * The formulas are pseudocode.
 * Parameter: `interval` (time between two iterates; default `tau`).
 *
 * @experimental
 * @see Su, Boyd and Candès (2016), arXiv:1503.01243.
 */
export const gradientFlow = method({
  title: 'Gradient flow',
  latex: '\\dot x = -\\nabla f(x),\\; x_k = x(k\\tau)',
  parameters: { interval: ['scalar', 'tau', '[0, inf)'] },
  init:
    ({ oracle }, { interval }) =>
    (x) =>
      oracle.flow(x, interval, x),
});
