import { on, theorem } from 'boundlab/define';
import { sharpnessAwareMinimization } from 'boundlab/methods';
import { VALLEY, VALLEY_NOTES, withoutPerturbation } from './shared/valley.ts';

export default theorem({
  title: 'SAM drifts along a valley',
  summary:
    'On $e^u v^2/2$, SAM with radius $\\rho \\le 2$ lowers the sharpness $e^u$ to at most ' +
    '$\\frac{2}{\\eta\\rho^2 k}$ as long as $v \\ne 0$',

  method: sharpnessAwareMinimization,
  parameters: { eta: '(0, inf)', rho: '(0, 2]', x0: '(-inf, inf)^2' },
  where: VALLEY,
  symbols: { rho: 'radius of the perturbation' },
  claim: 'exp(x[1]) <= 1/(exp(-x0[1]) + eta*rho^2*k/2) when abs(x[2]) > 0',

  source: 'foret2021, for the method',
  provenance: {
    derived:
      'Let x = (u, v) and h = exp(u). The gradient at (u + a, v + b) gives h+ = h exp(-h X) with X = eta exp(a) (v + b)^2/2, so 1/h+ >= 1/h + X. SAM has a >= 0 and |v + b| = |v| + rho/sqrt(1 + v^2/4) >= rho.',
  },

  proofIdea:
    'Since $\\rho \\le 2$, SAM evaluates the gradient at a distance of at least $\\rho$ from the line of minima ' +
    '$v = 0$. There its component along $u$ is at least $h\\rho^2/2$, where $h = e^u$ is the sharpness. So ' +
    '$1/h^+ \\ge 1/h + \\eta\\rho^2/2$.',

  tightness: { ratio: 1, on: on({ eta: 0.01, rho: 0.1, x0: [0, 0.001], T: 1 }) },
  mutants: { '1/(exp(-x0[1]) + 0.6*eta*rho^2*k)': 'a fifth faster' },
  without: withoutPerturbation({ rho: 0.3 }),
  testRanges: { eta: '[0.01, 1]', x0: '[-1, 1]^2' },

  notes: VALLEY_NOTES,
  tier: 'core',
});
