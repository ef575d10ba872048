import { experiment, on, theorem } from 'boundlab';
import { addScaled, dot, normalCdf, tabulate } from 'boundlab/math';

/** Inputs (2y/sqrt(n), noise of variance 32/D in each of D directions) with a fair label y, and one gradient step from 0. */
const step = experiment({
  run(_, { random, number }) {
    const [n, D] = [number('n'), number('D')];
    // Each noise times its label.
    const noise = tabulate(n, () => tabulate(D, () => Math.sqrt(32 / D) * random.normal()));
    const learned = noise.reduce((sum, x) => addScaled(sum, 1, x));
    // y <w, x> is 4 for the signal alone.
    const twin = noise.filter((x) => 4 - dot(learned, x) <= 0).length / n;
    return { twin, risk: normalCdf(-4 / Math.sqrt((32 / D) * dot(learned, learned))) };
  },
});

export default theorem({
  title: 'Failure of uniform convergence (Nagarajan and Kolter)',
  summary:
    'In high dimension, a linear classifier can have a risk of at most $\\epsilon$ while every two-sided ' +
    'uniform convergence bound is at least $1 - \\epsilon$',
  setting:
    'Let a linear classifier take one gradient step from 0, on $n$ examples with fair labels $y = \\pm 1$. An input ' +
    'is $2y/\\sqrt{n}$ in one direction, and normal noise of variance $32/D$ in each of ' +
    '$D \\ge 24n\\log(2n/\\delta)$ others. The twin of the sample has every noise turned around, and is as likely.',
  notes:
    'A linear classifier takes one gradient step, on n inputs with a weak signal and D directions of noise. The twin ' +
    'of the sample has every noise turned around. For delta < 1/4, any set of samples of probability 1 - delta contains some with their twins. A bound that is ' +
    'uniform over it and the models learned there is at least 1 - eps.',
  source: 'nagarajan2019, Theorem 3.1',

  experiment: step,
  parameters: { n: '1..4', delta: '{0.1, 0.05}', ratio: '[24, 120]', D: 'ceil(ratio*n*log(2*n/delta))' },
  where: { eps: 'exp(-D/(128*n*(1 + sqrt(2*log(1/delta)/D))^2))' },
  symbols: {
    n: 'number of examples',
    ratio: 'directions of noise, in units of n log(2 n/delta)',
    D: 'directions of noise [1]',
    eps: '$\\epsilon$ bound on the risk',
    risk: '$R$ probability of a wrong answer of the learned classifier',
    twin: '$\\tilde R$ its error on the twin of the sample',
  },
  claims: {
    gap: {
      claim: 'P[twin - risk >= 1 - eps] >= 1 - 2*delta',
      standing: 'conjectured: the constants',
      mutants: { '1': 'no risk at all' },
    },
    twin: {
      claim: 'P[twin >= 1] >= 1 - delta',
      standing: 'conjectured',
      summary: 'wrong on every example of an equally likely sample',
      mutants: { 'P[twin <= risk] >= 1 - delta': 'a sample that is as likely judged like fresh data' },
      without: {
        ratio: {
          counterexample: on({ n: 4, ratio: 0.1, delta: 0.05 }),
          reason: 'in low dimension, the noise vectors of the examples are far from orthogonal',
        },
      },
    },
    learns: {
      claim: 'P[risk <= eps] >= 1 - delta',
      standing: 'conjectured',
      summary: 'and yet hardly ever wrong on fresh data, if D is many times n',
      mutants: {
        'exp(-D/(50*n))': {
          counterexample: on({ n: 4, ratio: 60, delta: 0.05 }),
          reason: 'two and a half times the exponent',
        },
      },
    },
  },
  proofIdea:
    'The classifier adds up signal and noise of its examples, and the signal gives each the margin 4. Its own noise ' +
    'has a squared norm above 16, and the others take less than three quarters of that away, each except with ' +
    'probability $\\delta/(2n)$. On the twin this counts against the label; fresh noise hardly matters.',
});
