import { network } from 'boundlab/define';
import { mixingMatrix, proportion, record } from 'boundlab/functions';
import { matrixOrder } from '../shared/matrixOrder.ts';

/**
 * A cycle of n `nodes`. Each keeps the weight `self`, and gives half of the rest to each neighbor. The eigenvalues are
 * `self + (1 - self)*cos(2*pi*j/n)`. For a small self weight and an even n, the most negative one sets the rate.
 * @experimental
 */
export const ring = network({
  title: 'Ring',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ nodes: matrixOrder(3, 9), self: proportion(0.05, 0.95) }),

  build: ({ nodes, self }) => mixingMatrix(nodes, (i, j) => (j - i === 1 || j - i === nodes - 1 ? (1 - self) / 2 : 0)),
});
