import { on, theorem } from 'boundlab/define';
import { stochasticHeavyBall } from 'boundlab/methods';
import { gaussian, noNoise, quadratic } from 'boundlab/scenarios';

const parabola = (start: number) => on(quadratic({ spectrum: [1], start: [start] }), { eta: 0.02, beta: 0.5, T: 100 });
const noiseless = on(parabola(1), noNoise({ sigma2: 0 }));

export default theorem({
  title: 'SGD with momentum, non-convex, as in PyTorch',
  summary:
    'With a step size of order $(1 - \\beta)^2/L$, the expected mean squared gradient is at most ' +
    '$\\frac{2(1 - \\beta)\\Delta}{\\eta k} + O(\\frac{\\eta L\\sigma^2}{(1 - \\beta)^2})$, even if the gradients are unbounded',

  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticHeavyBall,
  where: [
    '0 <= beta < 1',
    '0 < eta <= min((1 - beta)^2/(1 + beta), (1 - beta)/6)/L',
    'start = 2*(1 - beta)*Delta/(eta*k)',
    'noise = eta*L*(1 + 4*eta*L)*sigma2/(1 - beta)^2',
  ],
  symbols: { start: 'initial gap term', noise: 'noise floor' },
  claim: 'E[meanGradSquared] <= start + noise when k >= 1',

  source: 'yu2019momentum, Theorem 1',
  provenance: { published: 'yu2019momentum, Theorem 1', versionRead: 'ICML 2019; this is its case of one worker' },

  proofIdea:
    'The point $x + \\frac{\\beta}{1 - \\beta}(x - x^-)$ takes plain SGD steps of size $\\eta/(1 - \\beta)$, so apply ' +
    'the descent lemma there. Its distance from the iterate is a geometric sum of gradients and noise. The decrease ' +
    'covers the gradients if the step is short, and the noise enters the floor.',

  mutants: {
    'start/4 + noise': { counterexample: noiseless, reason: 'divides the first term by 4' },
    start: { counterexample: on(parabola(0), gaussian({ sigma2: 1 })), reason: 'omits the noise floor' },
  },
  examples: noiseless,
  testRanges: { T: '1..12', beta: '[0, 0.95]' },

  notes: 'This is the momentum of torch.optim.SGD, with the learning rate eta and no dampening.',
  tier: 'core',
});
