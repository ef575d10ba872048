import { computation, on, theorem } from 'boundlab/define';
import { onCoins, onHalfPlanes } from './shared/posteriors.ts';

/** Several posteriors for one sample, on a finite class with risk p or on linear classifiers. */
const posteriors = computation({
  instance: { hypotheses: '{coins, half-planes}', p: '[0.01, 0.99]', seed: '1..1000' },
  run({ hypotheses, p, seed }, { random, number }) {
    const m = number('m');
    const n = number('n');
    const all = hypotheses === 'coins' ? onCoins(m, p, n, random) : onHalfPlanes(seed, n, random);
    return all.map(({ r, R, KL }, i) => ({ i, r, R, KL }));
  },
});

export default theorem({
  title: 'McAllester’s PAC-Bayes bound',
  summary:
    'For losses in $[0, 1]$, with probability $1 - \\delta$ every posterior satisfies $R \\le \\hat R + \\sqrt{\\frac{\\mathrm{KL} + \\log(n/\\delta) + 2}{2n - 1}}$',

  setting:
    'Let a prior over hypotheses with losses in $[0, 1]$ be fixed before $n$ independent examples are drawn, and ' +
    'let $Q$ range over posteriors.',
  computation: posteriors,
  parameters: { m: '1..inf', n: '1..inf', delta: '(0, 1)' },
  symbols: {
    m: 'number of hypotheses',
    n: 'number of examples',
    r: 'empirical risk of the posterior Q',
    R: 'risk of the posterior',
    KL: 'KL divergence of the posterior from the prior',
  },
  claim: 'P[for all Q: R <= r + sqrt((KL + log(n/delta) + 2)/(2*n - 1))] >= 1 - delta',

  source: 'mcallester2003',
  provenance: { published: 'mcallester2003' },

  proofIdea:
    'For each hypothesis, Hoeffding’s inequality bounds the exponential moment of the squared generalization gap. ' +
    'Average over the prior and apply Markov’s inequality. The Donsker-Varadhan change of measure transfers the ' +
    'bound to every posterior, at the cost of its KL divergence.',

  mutants: {
    'r + sqrt((log(n/delta) + 2)/(2*n - 1))': {
      counterexample: independentHypotheses(0.72, 2000, 6),
      reason: 'omits the KL term',
    },
    'r + (KL + log(n/delta) + 2)/(2*n - 1)': {
      counterexample: independentHypotheses(0.5, 200, 60),
      reason: 'claims the rate O(1/n)',
    },
  },
  examples: independentHypotheses(0.5, 200, 60),
  testRanges: { m: '1..200', n: '5..100', delta: '{0.2, 0.1}' },

  notes:
    'The prior must not depend on the sample. The tests use Gibbs and point posteriors on finite classes, and ' +
    'Gaussian posteriors on linear classifiers. generalization/pac-bayes-seeger-maurer-kl is sharper.',
  tier: 'core',
});

function independentHypotheses(p: number, m: number, n: number) {
  return on(posteriors({ hypotheses: 'coins', p, seed: 1 }), { m, n, delta: 0.2 });
}
