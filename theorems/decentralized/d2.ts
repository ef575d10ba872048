import { on, theorem } from 'boundlab/define';
import { dSquared } from 'boundlab/methods';
import { pair } from 'boundlab/scenarios';
import { nodes } from './shared/nodes.ts';

export default theorem({
  title: 'D2 on quadratics: stability region',
  summary:
    'On quadratics of curvature $h$, D2 converges exactly if $\\eta h < 2$ and $\\lambda_n (3 - 2\\eta h) > -1$, ' +
    'which for small step sizes is the condition $\\lambda_n > -1/3$ of the source',

  assumes: ['finite-sum(n)', 'isotropic(h)@each', 'doubly-stochastic', 'mixing(rho)'],
  method: dSquared,
  where: ['eta > 0', 'c = eta*h'],
  when: 'rho < 1',
  symbols: {
    c: 'step size times curvature',
    lambdaMin: '$\\lambda_n$ smallest eigenvalue of the mixing matrix',
  },
  claim: 'x -> x* <=> eta*h < 2 and lambdaMin*(3 - 2*eta*h) > -1',

  source: 'tang2018',
  provenance: {
    derived:
      'In an eigendirection of W with eigenvalue l, the error has the characteristic polynomial p(z) = z^2 - l (2 - c) z + l (1 - c), where c = eta h. For l = 1 only the root 1 - c is excited, which requires c < 2. For |l| < 1, p(1) > 0 and |p(0)| < 1 then hold, so both roots are in the unit disk exactly if p(-1) = 1 + l (3 - 2 c) > 0.',
  },

  proofIdea:
    'Along an eigenvector of the network the error follows ' +
    '$z^2 - \\lambda(2 - \\eta h)z + \\lambda(1 - \\eta h) = 0$. A root passes $-1$ where ' +
    '$\\lambda(3 - 2\\eta h) = -1$.',

  mutants: {
    'eta*h < 2': 'omits the condition on the network',
    'eta*h < 2 and lambdaMin > -1/2': 'allows eigenvalues down to -1/2',
    'eta*h < 2 and lambdaMin > -1/3': 'uses the condition for small step sizes at every step size',
  },
  examples: [twoNodes(0.66, 0.01), twoNodes(0.675, 0.01), twoNodes(0.725, 0.5)],
  testRanges: { eta: '[0.01/h, 3/h]' },

  notes:
    'The source assumes lambda_n > -1/3 for its non-convex rate, and this result shows that the assumption is ' +
    'necessary. Convergence means that every node converges, for all data. The lazy matrix (I + W)/2 always ' +
    'satisfies the condition.',
  tier: 'core',
});

/** Two nodes with this weight between them: the smallest eigenvalue is 1 - 2 w. */
function twoNodes(weight: number, c: number) {
  return on(nodes(2), pair({ weight }), { eta: `${c}/h` });
}
