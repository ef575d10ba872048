import { on, theorem } from 'boundlab/define';
import { rows, tabulate } from 'boundlab/math';
import { compressedGradientDescent } from 'boundlab/methods';
import { scaledRandomK, tiltedQuadratics, topK } from 'boundlab/scenarios';
import { heterogeneousWorkers } from './shared/workers.ts';

const fromOptimum = on(heterogeneousWorkers(0), { h: 1, T: 12 });
/** Three workers whose largest gradient entries do not cancel at the minimizer. */
const threeWorkers = tiltedQuadratics({
  curvatures: tabulate(3, () => [1, 1]),
  linearTerms: rows('3 0; 0 0; 1 3'),
  minimizer: [0, 0],
  start: [0, 0],
});
/** Two workers with the same quadratic, started at (1, ..., 1). */
const identicalWorkers = (d: number, h: number, T: number) =>
  on(
    tiltedQuadratics({
      curvatures: tabulate(2, () => tabulate(d, () => 1)),
      linearTerms: tabulate(2, () => tabulate(d, () => 0)),
      minimizer: tabulate(d, () => 0),
      start: tabulate(d, () => 1),
    }),
    scaledRandomK({ entries: 1 }),
    { h, T },
  );

export default theorem({
  title: 'Distributed compressed gradient descent, strongly convex',
  summary:
    'With unbiased compression of variance $\\omega$, the expected squared distance converges like $(1 - ' +
    '\\eta\\mu)^k$ to $\\frac{2\\eta\\omega\\sigma_*^2}{\\mu n}$',

  assumes: [
    'finite-sum(n)',
    'convex@each',
    'smooth(L)@each',
    'strongly-convex(mu)',
    'minimizer',
    'variance-at-minimizer(sigma2)',
    'unbiased-compressor(omega)',
  ],
  method: compressedGradientDescent,
  parameters: { h: '(0, 1]', eta: 'h/(L*(1 + 2*omega/n))' },
  where: { start: '(1 - eta*mu)^k*D^2', floor: '2*eta*omega*sigma2/(mu*n)' },
  symbols: { omega: '$\\omega$ relative variance of the compressor' },
  claim: 'E[distSquared] <= start + floor',

  source: ['khirirat2018', 'gorbunov2020'],

  proof: {
    assuming: ['mu < L'],
    invariant: '|x - x*|^2 - floor <= (1 - eta*mu)^k*D^2',
    step: {
      invariant: '1 - eta*mu',
      'strongly-convex(x, x*)': '2*eta',
      'interpolation@each(x*, x)': '2*eta',
      'unbiased-compressor': 'eta^2/n',
      'variance-at-minimizer': '2*eta^2*omega/n',
    },
  },

  tightness: { ratio: 0.3, on: fromOptimum },
  mutants: {
    start: 'omits the error floor',
    'start + floor/10': 'a tenth of the error floor',
    '(1 - 4*eta*mu)^k*D^2 + floor': 'replaces eta mu by 4 eta mu in the contraction factor',
  },
  without: {
    h: {
      counterexample: identicalWorkers(3, 2.7, 10),
      reason: 'the step size is stable with exact gradients, but too large with compression',
    },
    'unbiased-compressor': {
      counterexample: on(threeWorkers, topK({ entries: 1 }), { h: 1, omega: 0.01, T: 12 }),
      reason: 'top-1 compression is biased, so the messages do not cancel at the minimizer',
    },
  },
  testRanges: { T: '1..20' },

  notes: 'At the minimizer the local gradients cancel, but their compression errors do not. DIANA removes this floor.',
});
