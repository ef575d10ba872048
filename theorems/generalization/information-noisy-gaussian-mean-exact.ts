import { experiment, theorem } from 'boundlab';
import { normalCdf, normalMean, sum } from 'boundlab/math';

/** Of m normal estimates the one is chosen that is largest after noise is added; their means are in units of the noisy deviation. */
const choice = experiment({
  instance: { m: '2..4', means: '[-1, 1]^m', sigma: '[0.1, 3]', t: '[0, 3]' },
  variant: { noisy: 1 },
  run({ means, sigma, t: stated }, { variant: { noisy } }) {
    const t = noisy * stated;
    const s = Math.hypot(sigma, t);
    const over = (f: (z: number) => number): number => normalMean(f, 1 / 2);
    /** The probability that the i-th is chosen, if its noisy value is z deviations above its mean. */
    const wins = (i: number, z: number): number =>
      means.reduce((all, mean, j) => (j === i ? all : all * normalCdf(z + means[i] - mean)), 1);
    const chances = means.map((_, i) => over((z) => wins(i, z)));
    return {
      bias: sum(means.map((_, i) => over((z) => sigma * z * over((noise) => wins(i, (sigma * z + t * noise) / s))))),
      seen: sum(means.map((_, i) => over((z) => s * z * wins(i, z)))),
      H: -sum(chances.map((p) => p * Math.log(p))),
    };
  },
});
const equal = (t: number) => choice({ means: [0, 0, 0, 0], sigma: 1, t });

export default theorem({
  title: 'Selection bias under noisy selection',
  summary:
    'Selecting the largest of $m$ Gaussian estimates after adding noise of variance $t^2$ has a bias of at ' +
    'most $\\sigma^2\\sqrt{2H/(\\sigma^2 + t^2)}$, where $H \\le \\log m$ is the entropy of the choice',
  setting:
    'Let $X_1, \\dots, X_m$ be independent normal estimates of any means $\\mu_i$, with the deviation $\\sigma$. ' +
    'Add independent normal noise of the deviation $t$ to each, and let $I$ be the index of the largest sum $Y_i$.',
  notes:
    'The estimates may be independent scores of m models, with any true means. Without noise the bound is sigma ' +
    'sqrt(2 H), and H is at most log(m). Only the choice sees the noise; what is reported is the plain estimate.',
  source: 'russo2016, for the bound by information',

  experiment: choice,
  symbols: {
    m: 'number of estimates',
    sigma: 'standard deviation of an estimate',
    t: 'that of the noise',
    bias: '$\\mathbb{E}[X_I - \\mu_I]$ by how much the chosen estimate exceeds its true mean',
    seen: '$\\mathbb{E}[Y_I - \\mu_I]$ the same for its noisy copy',
    H: 'entropy of the choice I, in nats',
  },
  claims: {
    information: {
      claim: 'bias <= sigma^2*sqrt(2*H/(sigma^2 + t^2))',
      standing: 'conjectured',
      tightness: { 0.6: equal(1) },
      mutants: {
        'sigma^3*sqrt(2*H)/(sigma^2 + t^2)': { counterexample: equal(3), reason: 'the gain of the noise squared' },
      },
      without: {
        noise: { variant: { noisy: 0 }, counterexample: equal(3), reason: 'selecting without noise has a larger bias' },
      },
    },
    exact: {
      claim: 'bias = sigma^2/(sigma^2 + t^2)*seen',
      standing: 'conjectured',
      summary: 'of the winner’s luck, the estimate has exactly its fraction of the variance',
      tolerance: 1e-6,
      mutants: { 'sigma/(sigma + t)*seen': 'shares of the deviations' },
    },
  },
  proofIdea:
    'Given all $Y_i$, the mean of $X_i - \\mu_i$ is the fraction $\\sigma^2/(\\sigma^2 + t^2)$ of $Y_i - \\mu_i$, ' +
    'and $I$ depends on the $Y_i$ alone. By the inequality of Donsker and Varadhan, a choice moves the mean of a ' +
    'normal random variable by at most its deviation times the square root of twice the information. Here the ' +
    'information is the entropy of $I$.',
});
