import { network } from 'boundlab/define';
import { proportion, record } from 'boundlab/functions';
import { metropolis } from 'boundlab/internal';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * A star of n `nodes` with the Metropolis weights 1/n. Without `laziness`, the mixing rate (the second largest
 * eigenvalue of the weight matrix) is `rho = 1 - 1/n`.
 * @experimental
 */
export const star = network({
  title: 'Star',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ nodes: matrixOrder(3, 9), laziness: proportion(0, 0.9) }),

  build: ({ nodes, laziness }) =>
    metropolis(
      nodes,
      Array.from({ length: nodes - 1 }, (_, i) => [0, i + 1]),
      laziness,
    ),
});
