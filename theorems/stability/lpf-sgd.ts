import { on, theorem } from 'boundlab/define';
import { rows } from 'boundlab/math';
import { neighbours, oneInfluentialExample } from './shared/smoothedRuns.ts';

export default theorem({
  title: 'Uniform stability of SGD on a Gaussian-smoothed loss (LPF-SGD)',
  summary:
    'Gaussian smoothing of width $\\sigma$ makes a 1-Lipschitz loss $\\beta$-smooth with $\\beta = 1/\\sigma$, so on ' +
    'losses in $[0, 1]$, SGD with step sizes $c/t$ is uniformly stable with ' +
    '$\\epsilon = O(T^{\\beta c/(\\beta c + 1)}/n)$',

  setting:
    'Let 1-Lipschitz losses in $[0, 1]$ be averaged over normal noise of standard deviation $\\sigma$ in each ' +
    'weight. Let SGD take $T$ steps of the sizes $c/t$ on two samples that differ in one example, and end at $w_T$ ' +
    "and $w'_T$.",
  computation: neighbours,
  where: ['c > 0', 's > 0', 'beta = 1/s', 'b = sqrt(2/pi)/s'],
  symbols: {
    s: '$\\sigma$ standard deviation of the noise in each weight',
    n: 'number of examples',
    c: 'constant of the step sizes c/t',
    beta: '$\\beta$ smoothness constant of the smoothed loss',
    b: 'sharper smoothness constant, which is tight for 1-Lipschitz losses of unbounded range',
    curvature: '$K$ curvature of the smoothed loss at any point',
    change: "$|\\ell(w_T, z) - \\ell(w'_T, z)|$ change of the smoothed loss on an arbitrary example z",
  },
  claims: {
    stable: {
      claim: 'E[change] <= (1 + 1/(beta*c))/(n - 1)*(2*c)^(1/(beta*c + 1))*T^(beta*c/(beta*c + 1))',
      samplingBound: '0 <= change <= ∞',
      provenance: {
        published: 'bisla2022, proof of Theorem 3',
        versionRead: 'AISTATS 2022, with the supplement',
      },
      tightness: { ratio: 0.5, on: oneInfluentialExample() },
      mutants: {
        '(1 + 1/(beta*c))/(n - 1)^2*(2*c)^(1/(beta*c + 1))*T^(beta*c/(beta*c + 1))': {
          counterexample: oneInfluentialExample(),
          reason: 'claims a bound of order 1/n^2 instead of 1/n',
        },
      },
    },
    smooth: {
      summary: 'the curvature of the smoothed loss',
      claim: 'curvature <= beta',
      provenance: {
        published: 'bisla2022, Theorem 1',
        versionRead: 'AISTATS 2022, with the supplement',
      },
      tightness: { ratio: 0.79, on: atKink() },
      mutants: { '3/4*beta': 'claims the smoothness constant 3/4*beta' },
    },
    'sharper stability': {
      summary: 'a smaller power of T, from the tight smoothness constant',
      claim: 'E[change] <= (1 + 1/(b*c))/(n - 1)*(2*c)^(1/(b*c + 1))*T^(b*c/(b*c + 1))',
      samplingBound: '0 <= change <= ∞',
      provenance: {
        derived:
          'The smoothed loss has values in [0, 1], is 1-Lipschitz, and is b-smooth by the last claim. Apply Theorem 3.12 of Hardt, Recht and Singer.',
      },
      tightness: { ratio: 0.5, on: oneInfluentialExample() },
      mutants: {
        '(1 + 1/(b*c))/(n - 1)^2*(2*c)^(1/(b*c + 1))*T^(b*c/(b*c + 1))': {
          counterexample: oneInfluentialExample(),
          reason: 'claims a bound of order 1/n^2 instead of 1/n',
        },
      },
    },
    'tight smoothness': {
      summary: 'the tight bound on the curvature',
      claim: 'curvature <= sqrt(2/pi)/s',
      provenance: { derived: 'The second derivative of E[h(u + s z)] is E[z h’(u + s z)]/s, and E|z| = sqrt(2/pi).' },
      tightness: { ratio: 1, on: atKink() },
      mutants: {
        '1/(sqrt(2*pi)*s)': 'claims the curvature of a smoothed ReLU, which is half that of a smoothed absolute value',
      },
    },
  },

  source: ['bisla2022', 'hardt2016, Theorem 3.12'],

  proofIdea:
    'The smoothed loss has a curvature of at most $\\beta = 1/\\sigma$. The two runs are equal until the replaced ' +
    'example is drawn, which happens in the first $t_0$ iterations with probability at most $t_0/n$. Otherwise, each ' +
    'step $t > t_0$ multiplies their expected distance by at most $1 + \\beta c/t$ and adds at most $2c/(tn)$, so it ' +
    'ends below $\\frac{2}{\\beta(n - 1)}(T/t_0)^{\\beta c}$. The losses are 1-Lipschitz and lie in $[0, 1]$, so add ' +
    'these two bounds, and minimize over $t_0$.',

  testRanges: { T: '1..4', c: '[0.1, 4]', s: '[0.05, 2]' },

  notes:
    'Wider smoothing gives a smaller power of T. Without smoothing, a nonsmooth loss has no such bound, which is the ' +
    'comparison with SGD that the source makes. The tests use linear models with piecewise linear losses in [0, 1]. ' +
    'For a G-Lipschitz, L-smooth loss the source has beta = min(G/sigma, L); here G = 1 and L is infinite.',
  tier: 'core',
});

/** The initial point is at the kink of an absolute value. */
function atKink() {
  return on(oneInfluentialExample(), neighbours({ values: [1, 0, 1], inputs: rows('1; 1; 1'), start: [1], test: 0 }));
}
