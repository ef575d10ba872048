import { on, theorem } from 'boundlab/define';
import { gaussianDip, quadratic, smoothConvexInterpolant } from 'boundlab/scenarios';
import { end, silver } from './shared/silverSteps.ts';

const scalarQuadratic = (T: number) => on(quadratic({ spectrum: [1], start: [1] }), { T });
/** The long step size, for which a quadratic and a Huber function are both worst cases. */
const longStep = '1 + (sqrt(r*(r + 8*(1 + sqrt(2))^nu2(k + 1))) - r)/4';

export default theorem({
  title: 'Long step sizes for the gradient norm',
  summary:
    'On a smooth convex function, a schedule of $k = 2^n - 1$ step sizes gives a squared gradient norm of ' +
    '$O(L\\Delta/k^{1.27})$',

  assumes: ['convex', 'smooth(L)', 'bounded-below'],
  method: ['r0 = 1', `h = ${longStep} if k + 1 = 2^nu2(k + 1) else ${silver}`, 'x+ = x - h/L*∇f(x)', 'r+ = r + 2*h'],
  where: { end },
  symbols: { r: 'one and twice the sum of the steps so far, times L', end: 'a whole pattern of steps has been made' },
  claims: {
    exact: {
      claim: 'gradSquared <= 2*L*Delta/r when end',
      provenance: { published: 'grimmer2024' },
      tightness: { ratio: 1, on: [1, 3, 7, 15].map(scalarQuadratic) },
      mutants: {
        'when k >= 1': {
          counterexample: scalarQuadratic(4),
          reason: 'claims the bound also if k + 1 is not a power of 2',
        },
      },
    },
    rate: {
      summary: 'so that is a rate k^-1.27',
      claim: 'r >= 1.65*(k + 1)^log2(1 + sqrt(2)) when end',
      provenance: { conjectured: true },
      tightness: { ratio: 0.99, on: scalarQuadratic(1) },
      mutants: { '(k + 1)^2': 'claims the accelerated rate O(1/k^2)' },
    },
  },

  source: ['grimmer2024', 'kim2023, for reversal in other methods'],

  proofIdea:
    'A pattern is the one before, a long step, and a silver pattern, and its proof glues theirs together. The long ' +
    'step makes a quadratic and a linear function equally bad.',

  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 2.88 }), { T: 7 }),
      reason: 'the gradient norm increases along the path',
    },
    'the reverse order': {
      method: [
        'r0 = 1',
        'h = sqrt(2) if k = 0 else 1 + sqrt(2) if k = 1 else 3/2',
        'x+ = x - h/L*∇f(x)',
        'r+ = r + 2*h',
      ],
      counterexample: on(smoothConvexInterpolant({ L: 1, anchors: [[1.022]], heights: [0.739], start: [1.745] }), {
        T: 3,
      }),
      reason: 'the order that is optimal for the gap gives a larger gradient norm',
    },
  },
  testRanges: { T: '1..31' },

  notes:
    'Silver steps, with a longer one at each power of 2: 3/2, 1 + sqrt(2), sqrt(2), 4.60, ... In the opposite order ' +
    'the same steps give gap <= L D^2/(2 r): that is gd/long-steps-gap.',
});
