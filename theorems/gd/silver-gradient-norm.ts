import { on, theorem } from 'boundlab/define';
import { pow } from 'boundlab/math';
import { gradientDescent } from 'boundlab/methods';
import { gaussianDip, huber, quadratic } from 'boundlab/scenarios';
import { end, silver } from './shared/silverSteps.ts';

/** The Huber function whose linear part ends at the last iterate. */
const worstCaseHuber = (T: number) =>
  on(huber({ L: 1, kink: pow(1 + Math.SQRT2, -Math.log2(T + 1)), start: 1 }), { T });

export default theorem({
  title: 'Silver step sizes: gradient norm',
  summary:
    'After $k = 2^m - 1$ silver steps on a smooth convex function, the squared gradient norm is ' +
    '$O(L\\Delta/k^{1.27})$',

  assumes: ['convex', 'smooth(L)', 'bounded-below'],
  method: gradientDescent({ eta: `${silver}/L` }),
  where: { end, S: '(1 + sqrt(2))^log2(k + 1)' },
  symbols: { S: 'sum of the steps and one, in units of 1/L', end: 'a whole pattern of steps has been made' },
  claim: 'gradSquared <= 2*L*Delta/(2*S - 1) when end',

  source: ['grimmer2024composing', 'grimmer2024, for steps that are slightly different'],
  provenance: { published: 'grimmer2024composing' },

  proofIdea:
    'A pattern is two copies of the shorter one around one long step, and one inequality survives that gluing. For ' +
    '$L = 1$ and $H = S - 1$ it says that ' +
    '$\\sum_i h_i(2(f_i - f_k) + \\|g_i\\|^2 + 2\\langle g_i, x_0 - x_i\\rangle)$ is at least ' +
    '$\\|x_k - x_0\\|^2 + HS\\|g_k\\|^2$. With the interpolation inequalities between each point and the last, it ' +
    'gives $\\|x_k - x_0\\| \\ge H\\|g_k\\|$; with those to the first, then $f_0 - f_k \\ge H\\|g_k\\|^2$. One more ' +
    'step would gain $\\|g_k\\|^2/2$.',

  tightness: { ratio: 1, on: [1, 3, 7, 15].map(worstCaseHuber) },
  mutants: {
    '2*L*Delta/(2*S)': 'omits the term -1 from the denominator',
    '2*L*Delta/(2*S - 1) when k >= 1': {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), { T: 4 }),
      reason: 'claims the bound also if k + 1 is not a power of 2',
    },
  },
  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 2.88 }), { T: 7 }),
      reason: 'the gradient norm increases along the path',
    },
    smooth: {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), { T: 31, L: 0.5 }),
      reason: 'the curvature is twice the assumed L, so the large steps overshoot',
    },
    'long steps': {
      method: gradientDescent({ eta: '1/L' }),
      counterexample: on(huber({ L: 1, kink: 1 / 16, start: 1 }), { T: 15 }),
      reason: 'the constant step size 1/L gives only the rate O(1/k)',
    },
  },
  testRanges: { T: '1..31' },

  notes:
    'At the ends of whole patterns, k = 2^m - 1. The steps add up to S - 1, and no function is worse than a straight slope.',
});
