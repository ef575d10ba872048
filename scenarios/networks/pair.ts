import { network } from 'boundlab/define';
import { mixingMatrix, proportion, record } from 'boundlab/functions';

/** Two nodes with the given `weight` between them. The second eigenvalue is `1 - 2*weight`. @experimental */
export const pair = network({
  title: 'Pair of nodes',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ weight: proportion(0.01, 0.99) }),

  build: ({ weight }) => mixingMatrix(2, () => weight),
});
