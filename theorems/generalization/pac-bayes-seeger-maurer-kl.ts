import { computation, on, theorem } from 'boundlab/define';
import { binomial, sum } from 'boundlab/math';
import { onCoins, onHalfPlanes } from './shared/posteriors.ts';

/** The KL divergence between Bernoulli distributions with means p and q. */
const kl = (p: number, q: number): number => entropyTerm(p, q) + entropyTerm(1 - p, 1 - q);
const entropyTerm = (p: number, q: number): number => (p === 0 ? 0 : p * Math.log(p / q));

/**
 * Computes several posteriors on one sample, and the exact moment E exp(n kl(r, p)) of a single hypothesis of risk p.
 */
const posteriors = computation({
  instance: { hypotheses: '{coins, half-planes}', p: '[0.01, 0.99]', seed: '1..1000' },
  variant: { fitted: false },
  run({ hypotheses, p, seed }, { random, number, variant: { fitted } }) {
    const m = number('m');
    const n = number('n');
    const probability = Array.from(binomial(n, p).probability);
    const divergence = probability.map((_, errors) => kl(errors / n, p));
    const moment = sum(probability.map((chance, errors) => chance * Math.exp(n * divergence[errors])));
    const all = hypotheses === 'coins' ? onCoins(m, p, n, random) : onHalfPlanes(seed, n, random);
    return all.map((posterior, i) => ({ i, moment, ...posterior, ...(fitted && { KL: 0 }) }));
  },
});

const independentHypotheses = (p: number, m: number, n: number) =>
  on(posteriors({ hypotheses: 'coins', p, seed: 1 }), { m, n, delta: 0.05 });
const fairCoinHypotheses = (m: number) => independentHypotheses(0.5, m, 60);

export default theorem({
  title: 'PAC-Bayes-kl bound (Seeger, Maurer)',
  summary:
    'With probability $1 - \\delta$, every posterior satisfies $\\mathrm{kl}(\\hat R, R) \\le (\\mathrm{KL} + ' +
    '\\log(2\\sqrt{n}/\\delta))/n$',

  setting:
    'Let classifiers be drawn from a posterior $Q$, which may depend on $n \\ge 8$ independent examples. Let the ' +
    'prior be fixed before.',
  computation: posteriors,
  parameters: { m: '1..200', n: '8..100', delta: '(0, 1)' },
  symbols: {
    m: 'number of hypotheses',
    r: 'mean empirical risk of a posterior Q',
    R: 'its mean risk',
    KL: 'its relative entropy to the prior',
    moment: '$M$ E exp(n kl(r, p)) of one hypothesis of risk p',
  },
  claims: {
    kl: {
      claim: 'P[for all Q: kl(r, R) <= (KL + log(2*sqrt(n)/delta))/n] >= 1 - delta',
      provenance: { published: 'maurer2004' },
      mutants: {
        'log(2*sqrt(n)/delta)/n': {
          counterexample: fairCoinHypotheses(2000),
          reason: 'omits the KL term, which accounts for selecting among the hypotheses',
        },
        '(KL + log(1/delta))/(2*n)': {
          counterexample: independentHypotheses(0.025, 1, 60),
          reason: 'halves the bound and omits the term log(2 sqrt(n))',
        },
      },
      without: {
        'a prior fixed before the data': {
          variant: { fitted: true },
          counterexample: fairCoinHypotheses(200),
          reason: 'a prior equal to the posterior removes the KL term',
        },
      },
    },
    squareRoot: {
      summary: 'McAllester’s form, by Pinsker’s inequality',
      claim: 'P[for all Q: R <= r + sqrt((KL + log(2*sqrt(n)/delta))/(2*n))] >= 1 - delta',
      provenance: { published: 'maurer2004' },
      mutants: {
        'r + sqrt(log(2*sqrt(n)/delta)/(2*n))': {
          counterexample: fairCoinHypotheses(2000),
          reason: 'omits the KL term',
        },
      },
    },
    moment: {
      summary: 'Maurer’s lemma',
      claim: 'moment <= 2*sqrt(n)',
      provenance: { published: 'maurer2004' },
      mutants: {
        '1.3*sqrt(n)': {
          counterexample: independentHypotheses(0.348, 1, 60),
          reason: 'replaces the constant 2 by 1.3, which is 3% too small at n = 60',
        },
      },
    },
  },

  source: ['langford2001', 'maurer2004'],

  proofIdea:
    'For one model, the exponential of $n$ times the divergence of training error and risk has a mean of at most ' +
    '$2\\sqrt{n}$. So has its mean over the prior, and Markov’s inequality bounds that. Changing from the prior to ' +
    'any posterior costs their relative entropy.',

  testRanges: { delta: '{0.2, 0.1, 0.05}' },
});
