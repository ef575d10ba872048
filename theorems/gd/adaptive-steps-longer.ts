import { on, theorem } from 'boundlab';
import { gaussianDip, huber, quadratic } from 'boundlab/scenarios';

const slope = (h: number, T: number) => on(huber({ L: 1, kink: 0.01, start: 1 }), { h, T });

// With b = |x+ - x| and a = |x - x-|: 2 b^2 <= a^2 + 2 s+ r+ (f(x-) - f(x)). So this never grows:
// |x - x*|^2 + |x - x-|^2 + 2 s (1 + r) (f(x-) - f*).
export default theorem({
  title: 'Adaptive gradient descent with larger step sizes',
  summary:
    'The step sizes of Malitsky and Mishchenko can be $\\sqrt{2}$ times as large, and the best gap is still ' +
    '$O(1/k)$',
  notes:
    'A step is at most 1/(sqrt(2) c) for the curvature c just met, in place of 1/(2 c). Only the first, eta, is ' +
    'chosen, and any will do; the growth r starts at 0.',
  source: 'malitsky2023, Algorithm 1',

  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: [
    's0 = eta',
    's+ = min(sqrt(1 + r)*s, |x - x-|/(sqrt(2)*|∇f(x) - ∇f(x-)|)) if |x - x-| > 0 else s',
    'r+ = s+/s if |x - x-| > 0 else r',
    'x+ = x - s+*∇f(x)',
  ],
  parameters: { h: '(0, inf)', eta: 'h/L' },
  testRanges: { T: '1..20', h: '[0.01, 100]' },
  symbols: { h: 'first step in units of 1/L', R: 'what the start weighs [X^2]' },
  where: { R: 'D^2 + 2*eta^2*gradSquared0' },
  claims: {
    rate: {
      claim: 'bestGap <= R/(k*min(2*eta, sqrt(2)/L)) when k >= 1',
      standing: 'conjectured: the constant',
      mutants: {
        'R/(3*k*min(2*eta, sqrt(2)/L))': {
          counterexample: on(quadratic({ spectrum: [1], start: [1] }), { h: 0.7, T: 1 }),
          reason: 'a third of it',
        },
      },
    },
    steps: {
      claim: 'bestGap <= R/(2*sum_{j<k} s_{j+1}) when k >= 1',
      standing: 'conjectured',
      summary: 'by the sum of the steps taken',
      tightness: { 0.7: slope(70, 1) },
      mutants: { 'R/(4*sum_{j<k} s_{j+1})': 'half of it' },
    },
  },
  proofIdea:
    'Convexity between the last two points bounds the squared move by the one before and by the decrease of the ' +
    'loss. Twice this, added to the usual expansion of the squared distance, telescopes: the gaps, with weights ' +
    'that add up to at least the sum of the steps, stay below $R/2$. By smoothness no step is shorter than both ' +
    '$\\eta$ and $1/(\\sqrt{2}L)$.',
  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 8 }), { h: 100, T: 10 }),
      reason: 'far from the minimizer the gradient almost vanishes, so the method stalls',
    },
  },
});
