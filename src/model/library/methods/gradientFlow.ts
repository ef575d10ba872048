/** The continuous-time limit of gradient descent. */

import { method } from '../../simulation/define/defineMethod.ts';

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
  latex: 'y(0) = x_0;\\; \\dot y = -\\nabla f(y);\\; x_k = y(k \\tau)',
  parameters: { interval: ['scalar', 'tau', '[0, inf)'] },
  init:
    ({ oracle }, { interval }) =>
    (x) =>
      oracle.flow(x, interval, x),
});
