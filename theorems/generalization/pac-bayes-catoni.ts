import { computation, on, theorem } from 'boundlab/define';
import { onCoins, onHalfPlanes } from './shared/posteriors.ts';

/** Computes the risks and the KL divergence of several posteriors, on a finite class or on linear classifiers. */
const posteriors = computation({
  instance: { hypotheses: '{coins, half-planes}', p: '[0.01, 0.99]', seed: '1..1000' },
  variant: { range: 1, fitted: false },
  run({ hypotheses, p, seed }, { random, number, variant: { range, fitted } }) {
    const m = number('m');
    const n = number('n');
    const all = hypotheses === 'coins' ? onCoins(m, p, n, random) : onHalfPlanes(seed, n, random);
    return all.map(({ r, R, KL }, i) => ({ i, r: range * r, R: range * R, KL: fitted ? 0 : KL }));
  },
});

export default theorem({
  title: 'Catoni’s PAC-Bayes bound',
  summary:
    'For losses in $[0, 1]$ and a fixed $C > 0$, with probability $1 - \\delta$ every posterior satisfies $R ' +
    '\\le \\frac{1 - \\exp(-C\\hat R - (\\mathrm{KL} + \\log(1/\\delta))/n)}{1 - e^{-C}}$',

  setting:
    'Let models be drawn from a posterior $Q$, which may depend on $n$ independent examples. Let losses lie in ' +
    '$[0, 1]$, and the prior be fixed before.',
  computation: posteriors,
  parameters: { m: '1..inf', n: '1..inf', delta: '(0, 1)', C: '(0, inf)' },
  symbols: {
    m: 'number of hypotheses',
    n: 'number of examples',
    C: 'inverse temperature, fixed before the data',
    r: 'empirical risk of the posterior Q',
    R: 'risk of the posterior',
    KL: 'KL divergence of the posterior from the prior',
  },
  claim: 'P[for all Q: R <= (1 - exp(-C*r - (KL + log(1/delta))/n))/(1 - exp(-C))] >= 1 - delta',

  source: ['catoni2007'],
  provenance: { published: 'catoni2007' },

  proofIdea:
    'For one model, a suitable exponential of risk and training error has the mean 1. So has its mean over the ' +
    'prior, and Markov’s inequality bounds that. Changing from the prior to any posterior costs their relative ' +
    'entropy.',

  mutants: {
    '(1 - exp(-C*r - log(1/delta)/n))/(1 - exp(-C))':
      'omits the KL term, which accounts for selecting among the hypotheses',
    '(1 - exp(-C*r - (KL + log(1/delta))/n))/C': 'replaces 1 - exp(-C) by C, which is accurate only for small C',
  },
  without: {
    'a prior fixed before the data': {
      variant: { fitted: true },
      reason: 'a prior equal to the posterior removes the KL term',
    },
    'losses in [0, 1]': {
      variant: { range: 2 },
      reason: 'losses in [0, 2] double the risk, which can then exceed the bound',
    },
  },
  examples: [independentHypotheses(0.5, 1, 4), independentHypotheses(0.5, 200, 1)],
  testRanges: { m: '1..200', n: '5..100', delta: '{0.2, 0.1, 0.05}', C: '[0.1, 5]' },

  notes: 'The tests use Gibbs and point posteriors on finite classes, and Gaussian posteriors on linear classifiers.',
  tier: 'core',
});

function independentHypotheses(p: number, m: number, C: number) {
  return on(posteriors({ hypotheses: 'coins', p, seed: 1 }), { m, n: 60, delta: 0.05, C });
}
