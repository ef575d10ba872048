import { network } from 'boundlab/define';
import { proportion, record } from 'boundlab/functions';
import { metropolis } from 'boundlab/internal';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * A path of n `nodes` with the Metropolis weight 1/3 on each edge. Without `laziness`, the mixing rate (the second
 * largest eigenvalue of the weight matrix) is `rho = 1 - 2/3*(1 - cos(pi/n))`.
 * @experimental
 */
export const path = network({
  title: 'Path',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ nodes: matrixOrder(3, 9), laziness: proportion(0, 0.9) }),

  build: ({ nodes, laziness }) =>
    metropolis(
      nodes,
      Array.from({ length: nodes - 1 }, (_, i) => [i, i + 1]),
      laziness,
    ),
});
