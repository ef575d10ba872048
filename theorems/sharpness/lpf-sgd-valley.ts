import { on, theorem } from 'boundlab/define';
import { singleSampleLpfSgd } from 'boundlab/methods';
import { VALLEY, VALLEY_NOTES, withoutPerturbation } from './shared/valley.ts';

export default theorem({
  title: 'LPF-SGD drifts along a valley',
  summary:
    'On $e^u v^2/2$, Gaussian perturbations of width $s \\le 1/2$ lower the expected sharpness $e^u$ from at most 1 like $O(1/(\\eta s^2 k))$',

  method: singleSampleLpfSgd,
  parameters: { eta: '(0, 1]', s: '(0, 0.5]', x0: '(-inf, inf)^2' },
  where: VALLEY,
  symbols: { s: 'standard deviation of the Gaussian filter' },
  claim: 'E[exp(x[1])] <= 1/(exp(-x0[1]) + (1 - 2.5*eta*s^2)*eta*s^2*k/2) when x0[1] <= 0',

  source: 'bisla2022, for the method',
  provenance: {
    derived:
      'As in sharpness/sam-valley, h+ = h exp(-h X). The noise is symmetric and unimodal, so x_2 = 0 is the worst case. There E[X] >= eta s^2/2 and E[X^2] <= 1.25 eta^2 s^4. With exp(-t) <= 1 - t + t^2 and h <= 1, E[h+] <= h - c h^2, where c is the factor of k. By Jensen’s inequality, 1/E[h] grows by at least c.',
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
