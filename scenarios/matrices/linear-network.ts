import { scenario } from 'boundlab/define';
import { largestCurvature, positive, real, record, table } from 'boundlab/functions';
import { plainKernels } from 'boundlab/internal';
import { linearNetwork as piece } from '../shared/functions/linearNetwork.ts';

/**
 * The nonconvex loss `f(V, W) = mean_i |W*V*x_i - y_i|^2/2 + ridge/2*(|V|^2 +
 * |W|^2)`, started at V = `inner` and W = `outer`. On the initial sublevel set, the squared norm of the weights is at
 * most `R^2 = 2*f0/ridge`, and the mean squared residual at most `2*f0`. There `L = l*R^2 + sqrt(2*l*f0) + ridge`, with
 * `l = lambda_max(mean_i x_i*x_i^T)`.
 * @experimental
 */
export const linearNetwork = scenario({
  title: 'Linear network of two layers',
  formula: 'f(V, W) = mean_i |W*V*inputs_i - targets_i|^2/2 + ridge/2*(|V|_F^2 + |W|_F^2), from V = inner, W = outer',
  satisfies: ['bounded-below', 'sublevel-smooth(L)'],
  instance: record(
    {
      inputs: table('n', 'd', real(-1, 1)),
      targets: table('n', 'm', real(-1, 1)),
      ridge: positive(0.05, 1),
      inner: table('h', 'd', real(-1, 1)),
      outer: table('m', 'h', real(-1, 1)),
    },
    { n: [1, 4], d: [1, 3], h: [1, 3], m: [1, 3] },
  ),

  build({ inputs, targets, ridge, inner, outer }) {
    const shapes = [inner, outer].map((W) => [W.length, W[0].length] as const);
    const network = { inputs, targets, shapes, ridge };
    const start = [inner, outer].flat(2);
    const objective = piece(network);
    const level = objective.float64(plainKernels).value(plainKernels.copyIn(start));
    const spread = largestCurvature(
      inputs,
      inputs.map(() => 1 / inputs.length),
    );
    const L = (2 * spread * level) / ridge + Math.sqrt(2 * spread * level) + ridge;
    return {
      dim: start.length,
      start,
      minimum: 0,
      objective,
      matrices: shapes,
      constants: { L: L * (1 + 1e-9) },
    };
  },
});
