import { scenario } from 'boundlab/define';
import { list, positive, real, record, table } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { twoLayerNetwork as piece } from '../shared/functions/twoLayerNetwork.ts';

/** max |tanh''| = 4 / (3 sqrt 3), rounded up. */
const TANH_CURVATURE = 0.7699;

/**
 * `f(a, W) = mean_i (sum_h a_h*tanh(<w_h, x_i>) - y_i)^2/2 + ridge/2*|(a,
 * W)|^2`, started at a = `outer` and W = `inner`. On the initial sublevel set, the squared norm of the weights is at
 * most `R^2 = 2*f0/ridge`, and the mean squared residual at most `2*f0`. A residual's gradient has at most the norm
 * `R*|x_i|`, and its Hessian `c_i = |x_i| + 0.77*R*|x_i|^2`. So
 * `L = R^2*mean_i |x_i|^2 + sqrt(2*f0*mean_i c_i^2) + ridge`.
 * @experimental
 */
export const twoLayerNetwork = scenario({
  title: 'Two-layer network',
  formula:
    'f(a, W) = mean_i (<a, tanh(W*inputs_i)> - targets_i)^2/2 + ridge/2*(|a|^2 + |W|_F^2), from a = outer, W = inner',
  satisfies: ['bounded-below', 'sublevel-smooth(L)'],
  instance: record(
    {
      inputs: table('n', 'p', real(-1, 1)),
      targets: list('n', real(-1, 1)),
      ridge: positive(0.05, 1),
      outer: list('h', real(-1, 1)),
      inner: table('h', 'p', real(-1, 1)),
    },
    { n: [1, 4], p: [1, 2], h: [1, 3] },
  ),

  build({ inputs, targets, ridge, outer, inner }) {
    const start = [...outer, ...inner.flat()];
    const objective = piece(inputs, targets, outer.length, ridge);
    const level = objective.float64(plainKernels).value(plainKernels.copyIn(start));
    const radius = Math.sqrt((2 * level) / ridge);
    const lengths = inputs.map((x) => Math.hypot(...x));
    const mean = (f: (length: number) => number): number =>
      lengths.reduce((sum, length) => sum + f(length), 0) / lengths.length;
    const bend = (length: number): number => length + TANH_CURVATURE * radius * length ** 2;
    const L = radius ** 2 * mean((r) => r ** 2) + Math.sqrt(2 * level * mean((r) => bend(r) ** 2)) + ridge;
    return {
      dim: start.length,
      start,
      minimum: 0,
      objective,
      constants: { L: L * (1 + 1e-9) },
    };
  },
});
