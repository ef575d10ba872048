import { network } from 'boundlab/define';
import { mixingMatrix, proportion, record } from 'boundlab/functions';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * The complete graph on n `nodes`. Each keeps the weight `self`, and divides the rest equally. The only other
 * eigenvalue is `self - (1 - self)/(n - 1)`, so `self = 1/n` gives the exact average.
 * @experimental
 */
export const complete = network({
  title: 'Complete graph',
  // This marks the trivial network, which is combined with every objective.
  idle: true,
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ nodes: matrixOrder(2, 9), self: proportion(0.05, 0.95) }),

  build: ({ nodes, self }) => mixingMatrix(nodes, () => (1 - self) / (nodes - 1)),
});
