import { mixingMatrix } from '../../src/problems/functions/mixingMatrix.js';
import { real, record } from '../../src/problems/generators.js';
import { network } from '../../src/problems/scenario.js';

/** Two nodes with the weight w between them: lambda_2 = 1 - 2 w, negative for w > 1/2. */
export const pair = network({
  title: 'Pair of nodes',
  satisfies: 'doubly-stochastic mixing',
  instance: record({ weight: real(0.01, 0.99) }),

  build: ({ weight }) => mixingMatrix(2, () => weight),
});
