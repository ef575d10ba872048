import { on, theorem } from 'boundlab';
import { majorityVote } from 'boundlab/methods';
import { gaussian, noNoise, quadratic, spike } from 'boundlab/scenarios';

const parabola = (start: number, T: number) =>
  on(quadratic({ spectrum: [1], start: [start] }), { c: 0.1 / (start / Math.SQRT2), M: 1, T });

export default theorem({
  title: 'signSGD with majority vote, non-convex',
  summary:
    'With symmetric unimodal noise and $M$ workers, the mean $\\ell_1$ norm of the gradient is at most ' +
    '$\\frac{\\Delta}{\\eta k} + \\frac{2d\\sigma}{\\sqrt{M}} + \\frac{d\\eta L}{2}$',
  notes:
    'Each worker sends and receives d bits per iteration. The source has one smoothness constant and one ' +
    'noise level per coordinate, whose sums replace d L and d sigma.',
  source: ['bernstein2018, Theorem 2(b)', 'bernstein2019'],

  assumes: ['smooth(L)', 'bounded-below', 'unimodal-noise(sigma)'],
  method: majorityVote,
  parameters: { c: '(0, inf)', eta: 'c*sqrt(Delta/(d*L))', M: '{1, 5, 15}' },
  testRanges: { T: '1..10', c: '[0.01, 3]' },
  symbols: {
    M: 'number of workers',
    eta: 'by how much every coordinate moves [X]',
    sigma: '$\\sigma$ largest standard deviation of a coordinate of the noise [F/X]',
  },
  when: 'Delta > 0',
  claim: 'E[meanGradNorm1] <= Delta/(eta*k) + 2*d*sigma/sqrt(M) + d*eta*L/2 when k >= 1',
  standing: 'conjectured: the constants',
  proofIdea:
    'A step gains $\\eta\\|\\nabla f\\|_1$, less the curvature, less twice the entries that the vote gets wrong. An ' +
    'entry times the probability of a wrong vote is at most $\\sigma/\\sqrt{M}$. Add up over the steps.',

  tightness: { 0.99: on(parabola(0.05, 150), noNoise({ sigma2: 0 })) },
  mutants: {
    'Delta/(eta*k) + d*eta*L/2': {
      counterexample: on(parabola(0.05, 60), gaussian({ sigma2: 25 })),
      reason: 'no noise floor',
    },
    'Delta/(eta*k) + 2*d*sigma/sqrt(M) + d*eta*L/4': 'half the curvature',
    'Delta/(2*eta*k) + 2*d*sigma/sqrt(M) + d*eta*L/2': {
      counterexample: on(parabola(2.05, 21), noNoise({ sigma2: 0 })),
      reason: 'half the start',
    },
  },
  without: {
    'unimodal-noise': {
      counterexample: on(parabola(1, 100), spike({ m: 3, sigma2: 2 }), { M: 15, sigma: Math.SQRT2 }),
      reason: 'with skewed noise, the majority usually has the wrong sign',
    },
  },
});
