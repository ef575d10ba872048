import { on, theorem } from 'boundlab/define';
import { smoothOut } from 'boundlab/methods';
import { VALLEY, VALLEY_NOTES, withoutPerturbation } from './shared/valley.ts';

export default theorem({
  title: 'SmoothOut drifts along a valley',
  summary:
    'On $e^u v^2/2$, uniform perturbations of variance $s^2 \\le 1/4$ lower the expected sharpness $e^u$ from at most 1 like $O(1/(\\eta s^2 k))$',

  method: smoothOut({ a: 'sqrt(3)*s' }),
  parameters: { eta: '(0, 1]', s: '(0, 0.5]', x0: '(-inf, inf)^2' },
  where: VALLEY,
  symbols: { s: 'standard deviation of the perturbation of a coordinate' },
  claim: 'E[exp(x[1])] <= 1/(exp(-x0[1]) + (1 - 2.5*eta*s^2)*eta*s^2*k/2) when x0[1] <= 0',

  source: 'wen2018, for the method',
  provenance: {
    derived:
      'The argument of sharpness/lpf-sgd-valley applies, because uniform noise is symmetric and unimodal, and its even moments are at most those of normal noise.',
  },

  proofIdea:
    'The gradient is evaluated at a perturbed point off the line of minima $v = 0$, where its component along $u$ is ' +
    'positive. So the sharpness $h = e^u$ satisfies $\\mathbb{E} h^+ \\le h - ch^2$ with ' +
    '$c = (1 - 2.5\\eta s^2)\\eta s^2/2$. By Jensen’s inequality, $1/\\mathbb{E} h$ increases by at least $c$ in ' +
    'each step.',

  mutants: {
    '1/(exp(-x0[1]) + eta*s^2*k)': {
      counterexample: on({ eta: 0.1, s: 0.3, x0: [0, 0], T: 40 }),
      reason: 'twice as fast',
    },
  },
  without: withoutPerturbation({ s: 0.3 }),
  examples: on({ eta: 0.1, s: 0.3, x0: [0, 0], T: 40 }),
  testRanges: { x0: '[-1, 0]^2' },

  notes: VALLEY_NOTES,
  tier: 'core',
});
