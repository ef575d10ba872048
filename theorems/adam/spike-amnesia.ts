import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

const steady = (k: number) => on({ g: tabulate(k, () => 1), a: 1, b: 0, R: 1000, beta1: 0.9, beta2: 0.999 });

export default theorem({
  title: 'Adam: recovery from a gradient spike',
  summary:
    'A gradient spike of size $R$ inflates the second-moment estimate, so later updates are at most $\\frac{(1 - ' +
    '\\beta_1)\\beta_1^k + 1/R}{\\sqrt{(1 - \\beta_2)\\beta_2^k}}$',
  setting:
    'Let Adam without epsilon see the gradient $R$ in one weight, and before and after it any gradients of size at ' +
    'most 1. The left side is its step $k$ steps later, over the learning rate.',
  notes:
    'The other gradients are at most 1, and there is no bias correction. The second term stays below 1 for log((1 ' +
    '- beta2) R^2)/log(1/beta2) steps: for R = 1000, about 6900 steps with beta2 = 0.999, and 210 with 0.95.',

  parameters: {
    k: '1..inf',
    g: '[-1, 1]^k',
    a: '[-1, 1]',
    b: '[0, 1]',
    R: '[1, inf)',
    beta1: '[0, 1)',
    beta2: '(0, 1)',
  },
  testRanges: { k: '1..100', R: '[1, 1000]', beta1: '[0, 0.95]', beta2: '[0.9, 0.999]' },
  where: {
    m: 'beta1^k*(beta1*a + (1 - beta1)*R) + (1 - beta1)*sum_i beta1^(k - i)*g_i',
    v: 'beta2^k*(beta2*b + (1 - beta2)*R^2) + (1 - beta2)*sum_i beta2^(k - i)*g_i^2',
  },
  symbols: {
    R: 'the huge gradient, in units of the largest other one',
    k: 'steps since then',
    g: 'their gradients',
    a: 'average of the gradients before it',
    b: 'average of the squared gradients before it',
    m: 'average of the gradients now',
    v: 'average of the squared gradients now',
  },
  claim: '|m|/sqrt(v) <= ((1 - beta1)*beta1^k + 1/R)/sqrt((1 - beta2)*beta2^k)',
  standing: 'conjectured',
  falseClaims: {
    '|m|/sqrt(v) >= 1/2 when min_i g_i = 1 and k >= 100':
      'folklore: Adam does not see the scale of gradients, so clipping does nothing',
  },
  proofIdea:
    'The spike is in $m$ with the weight $(1 - \\beta_1)\\beta_1^k$, and all other gradients add 1 at most. Its ' +
    'square alone keeps $v$ above $(1 - \\beta_2)\\beta_2^k R^2$.',

  tightness: { 0.999: [steady(1), steady(100)] },
  mutants: {
    '1/(R*sqrt((1 - beta2)*beta2^k))': 'short steps at once',
    '((1 - beta1)*beta1^k + 1/R)/sqrt(1 - beta2)': 'a spike that is never forgotten',
  },
});
