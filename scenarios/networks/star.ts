import { metropolis } from '../../src/problems/functions/mixingMatrix.js';
import { integer, real, record } from '../../src/problems/generators.js';
import { network } from '../../src/problems/scenario.js';

/**
 * A star of n `nodes` with the Metropolis weights 1/n. Without `laziness`, the mixing rate (the second largest
 * eigenvalue of the weight matrix) is `rho = 1 - 1/n`.
 */
export const star = network({
  title: 'Star',
  satisfies: 'doubly-stochastic mixing',
  instance: record({ nodes: integer(3, 9), laziness: real(0, 0.9) }),

  build: ({ nodes, laziness }) =>
    metropolis(
      nodes,
      Array.from({ length: nodes - 1 }, (_, i) => [0, i + 1]),
      laziness,
    ),
});
