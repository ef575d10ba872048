import { on, theorem } from 'boundlab/define';
import { diana } from 'boundlab/methods';
import { heterogeneousWorkers } from './shared/workers.ts';

export default theorem({
  title: 'DIANA, strongly convex: linear rate',
  summary:
    'With unbiased compression of variance $\\omega$, $\\alpha \\le \\frac{1}{1 + \\omega}$ and $\\eta \\le ' +
    '\\frac{1}{L(1 + 6\\omega/n)}$, DIANA converges to the exact minimizer like $\\max(1 - \\eta\\mu, 1 - ' +
    '\\alpha/2)^k$',

  assumes: [
    'finite-sum(n)',
    'convex@each',
    'smooth(L)@each',
    'strongly-convex(mu)',
    'minimizer',
    'unbiased-compressor(omega)',
  ],
  method: diana,
  where: [
    '0 < alpha <= 1/(1 + omega)',
    '0 < eta <= 1/(L*(1 + 6*omega/n))',
    'weight = 4*omega*eta^2/(n*alpha)',
    'start = D^2 + weight*shiftError0',
  ],
  symbols: {
    omega: '$\\omega$ relative variance of the compressor',
    alpha: '$\\alpha$ step size of the shifts [1]',
    weight: '$w$ weight of the shift error [X^4/F^2]',
  },
  claim: 'E[distSquared + weight*shiftError] <= max(1 - eta*mu, 1 - alpha/2)^k*start',

  source: ['mishchenko2019', 'gorbunov2020'],
  provenance: {
    published: 'gorbunov2020, Corollary A.11',
    versionRead: 'AISTATS 2020, with the supplement; this is its case of exact gradients',
  },

  proofIdea:
    'The compression error is proportional to the distance of the shifts from the gradients, so it vanishes at the ' +
    'optimum. A step contracts the distance to $x^*$ and adds a multiple of the error of the shifts. That error ' +
    'contracts too, and grows only with the gap. A weighted sum of the two contracts.',
  proof: {
    assuming: ['mu < L'],
    invariant: '|x - x*|^2 + weight*shiftError <= max(1 - eta*mu, 1 - alpha/2)^k*start',
    step: {
      invariant: 'max(1 - eta*mu, 1 - alpha/2)',
      'strongly-convex(x, x*)': '2*eta',
      'interpolation@each(x*, x)': '2*eta',
      'unbiased-compressor': 'eta^2/n + weight*alpha^2',
      'square(v_i - ∇f_i(x*))': 'weight*(max(1 - eta*mu, 1 - alpha/2) - (1 - alpha/2))',
    },
  },

  tightness: { ratio: 0.9, on: twoWorkers(1) },
  mutants: {
    'max(1 - eta*mu, 1 - alpha/2)^(2*k)*start': 'squares the contraction factor',
    'max(1 - 2*eta*mu, 1 - alpha)^k*start': 'doubles both eta mu and alpha/2 in the contraction factor',
    'max(1 - eta*mu, 1 - alpha/2)^k*D^2': 'omits the initial shift error',
  },
  without: {
    eta: {
      counterexample: on(twoWorkers(12), { eta: '1.9/L' }),
      reason: 'the step size 1.9/L is stable with exact gradients, but too large with compression',
    },
    alpha: {
      counterexample: on(twoWorkers(12), { alpha: '2.2/(1 + omega)' }),
      reason: 'alpha is 2.2 times its limit, so the shifts overshoot',
    },
  },
  testRanges: { T: '1..20' },

  notes:
    'Worker i compresses the difference between its gradient and a shift v_i, which starts at 0 and converges ' +
    'to ∇f_i(x*). The shift error is mean_i |v_i - ∇f_i(x*)|^2. The iteration complexity is O((omega + (1 + ' +
    'omega/n) L/mu) log(1/eps)).',
  tier: 'core',
});

function twoWorkers(T: number) {
  return on(heterogeneousWorkers(1), { eta: '1/(L*(1 + 6*omega/n))', alpha: '1/(1 + omega)', T });
}
