import { network } from 'boundlab/define';
import { choice, integer, mixingMatrix, proportion, record } from 'boundlab/functions';
import { matrixOrder } from '../shared/matrixOrder.ts';
import { withRandomMatchings } from './shared/randomMatchings.ts';

/**
 * The network of MATCHA on a ring or a complete `graph` of n `nodes`, each of which keeps the weight `self`. In each
 * iteration, the matchings are active with a mean probability of at most 1/m, and their links have `alpha` times their
 * weights.
 * It declares the contraction `p = 2*alpha*(1 - alpha)*(1 - rho)/m`, where rho is the mixing rate of the graph.
 * @experimental
 */
export const matchings = network({
  title: 'Random matchings',
  satisfies: ['expected-mixing(p)'],
  instance: record({
    graph: choice('ring', 'complete'),
    nodes: matrixOrder(2, 9),
    self: proportion(0.05, 0.95),
    alpha: proportion(0.05, 0.95),
    m: integer(1, 4),
  }),

  build({ graph, nodes, self, alpha, m }) {
    const degree = graph === 'ring' ? Math.min(2, nodes - 1) : nodes - 1;
    const isLink = (i: number, j: number): boolean => graph === 'complete' || j - i === 1 || j - i === nodes - 1;
    const allLinks = mixingMatrix(nodes, (i, j) => (isLink(i, j) ? (1 - self) / degree : 0));
    return withRandomMatchings(allLinks, m, alpha);
  },
});
