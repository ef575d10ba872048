import { on, theorem } from 'boundlab/define';
import { minibatchDelaySgd } from 'boundlab/methods';
import { isotropicQuadratic } from 'boundlab/scenarios';
import { LONGEST_DELAYS } from './shared/orders.ts';

export default theorem({
  title: 'Delayed gradients overshoot the minimizer',
  summary:
    'On a quadratic of curvature $h$, with $M$ exact gradients per step and the delay $\\tau$, the distance to the ' +
    'minimizer is $|1 - k\\eta Mh|\\,D$ for $k \\le \\tau + 1$',

  assumes: ['isotropic(h)', 'minimizer'],
  method: minibatchDelaySgd({ o: LONGEST_DELAYS }),
  where: ['tau ∈ ℕ', 'M ∈ ℕ', '0 < eta <= 1/(M*h)'],
  symbols: { tau: '$\\tau$ delay in steps', M: 'number of gradients in a step' },
  claim: 'dist = |1 - k*eta*M*h|*D when k <= tau + 1',
  scale: 'D',

  source: 'lian2015, for the method',
  provenance: { derived: 'The first tau + 1 steps all use the gradient h (x0 - x*) at the initial point.' },

  proofIdea: 'The first $\\tau + 1$ steps all use the gradient at $x_0$, so $x_k - x^* = (1 - k\\eta Mh)(x_0 - x^*)$.',

  mutants: { '(1 - eta*M*h)^k*D': 'uses the distance of gradient descent without delay' },
  examples: on(isotropicQuadratic({ curvature: 1, start: [1] }), { tau: 3, M: 2, eta: 0.3, T: 4 }),
  testRanges: { T: '1..6', tau: '1..5', M: '1..3' },

  notes: 'The upper bounds for asynchronous SGD hold without delays too. This identity does not.',
  tier: 'core',
});
