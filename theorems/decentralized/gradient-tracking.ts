import { theorem } from 'boundlab/define';
import { gradientTracking } from 'boundlab/methods';
import { sixNodeRing } from './shared/nodes.ts';

export default theorem({
  title: 'Gradient tracking on quadratics: stability region',
  summary: 'On quadratics of curvature $h$, gradient tracking converges exactly if $\\eta h < (1 + \\lambda_n)^2/2$',

  assumes: ['finite-sum(n)', 'isotropic(h)@each', 'doubly-stochastic', 'mixing(rho)'],
  method: gradientTracking,
  parameters: { c: '(0, inf)', eta: 'c*limit/h' },
  where: { limit: '(1 + lambdaMin)^2/2' },
  when: 'rho < 1',
  symbols: {
    c: 'step size as a fraction of its limit',
    lambdaMin: '$\\lambda_n$ smallest eigenvalue of the mixing matrix',
    limit: 'longest stable step times curvature',
  },
  claim: 'x -> x* <=> eta*h < limit',

  source: ['nedic2017, for the method', 'qu2018, likewise'],
  provenance: {
    derived:
      'In an eigendirection of W with eigenvalue l < 1, the characteristic polynomial is p(z) = (z - l)^2 + eta h (z - 1). Its roots are real and below 1, so they are in the unit disk exactly if p(-1) = (1 + l)^2 - 2 eta h > 0. The average follows gradient descent.',
  },

  proofIdea:
    'Along an eigenvector of the network the error follows $(z - \\lambda)^2 + \\eta h(z - 1) = 0$. A root passes ' +
    '$-1$ at $\\eta h = (1 + \\lambda)^2/2$.',

  mutants: {
    'eta*h < 1 + lambdaMin': 'uses the stability limit of decentralized gradient descent',
    'eta*h < (1 + lambdaMin)^2': 'doubles the stability limit',
    'eta*h < 2': 'uses the stability limit of a single node',
  },
  examples: [sixNodeRing(0.99), sixNodeRing(1.01)],
  testRanges: { c: '[0.05, 3]' },

  notes:
    'A single node allows eta h < 2. On the complete graph the limit is a quarter of that, and on an even ' +
    'ring with weights 1/3 it is a ninth.',
});
