import { on, theorem } from 'boundlab/define';
import { gradientDescent } from 'boundlab/methods';
import { hyperbolicBowl, quadratic } from 'boundlab/scenarios';

const hyperbolicLoss = (T: number) => on(hyperbolicBowl({ steepness: 1, start: 4 }), { T });
const scalarQuadratic = on(quadratic({ spectrum: [1], start: [1] }), { T: 1 });

export default theorem({
  title: 'Smoothed clipping under (L0, L1)-smoothness, non-convex',
  summary:
    'Step sizes $1/(L_0 + \\frac{3}{2} L_1 \\|\\nabla f\\|)$ give a smallest gradient norm of at most $\\sqrt{2 ' +
    'L_0 \\Delta/k} + 3 L_1 \\Delta/k$',

  assumes: ['generalized-smooth(L0, L1)', 'bounded-below'],
  method: 'x+ = x - ∇f(x)/(L0 + 3/2*L1*|∇f(x)|)',
  claims: {
    rate: {
      claim: 'min_{j<k} |∇f(x_j)| <= sqrt(2*L0*Delta/k) + 3*L1*Delta/k when k >= 1',
      provenance: {
        derived:
          'One of k steps decreases f by at most Delta/k. By the claim `descent`, its gradient norm satisfies g^2 <= a + b g with a = 2 L0 Delta/k and b = 3 L1 Delta/k. Hence g <= sqrt(a) + b.',
      },
      tightness: { ratio: 1, on: scalarQuadratic },
      mutants: { 'sqrt(2*L0*Delta/k)': { counterexample: hyperbolicLoss(1), reason: 'omits the term of L1' } },
    },
    descent: {
      summary: 'since every step gains',
      claim: 'f(x+) - f* + |∇f(x)|^2/(2*L0 + 3*L1*|∇f(x)|) <= f(x) - f*',
      provenance: {
        derived:
          'Let g = |∇f(x)|, A = L0 + L1 g and B = L0 + 3 L1 g/2. By Grönwall’s inequality the gradient changes by at most A (exp(L1 t) - 1)/L1 over a distance t. The step has the length r = g/B, so with s = L1 r <= 2/3 integration gives f(x+) <= f(x) - g r + A r^2 (exp(s) - 1 - s)/s^2. The last fraction is at most 1/(2 - s), term by term of the power series, and A = B (1 - s/2). This leaves -g r + B r^2/2 = -g^2/(2 B).',
      },
      tightness: { ratio: 1, on: scalarQuadratic },
      mutants: {
        'f(x+) - f* + |∇f(x)|^2/(L0 + L1*|∇f(x)|) <= f(x) - f*': 'claims at least twice the decrease per iteration',
      },
    },
  },

  source: ['zhang2020', 'gorbunov2024'],

  proofIdea:
    'Along a step shorter than $1/L_1$ the gradient grows by a bounded factor only. So the descent lemma holds ' +
    'there with a curvature of the order $L_0 + L_1\\|\\nabla f\\|$, and the step is the one that suits it. One of ' +
    '$k$ steps gains at most $\\Delta/k$: solve for its gradient.',

  without: {
    clipping: {
      method: gradientDescent({ eta: '1/L0' }),
      counterexample: hyperbolicLoss(2),
      reason: 'without clipping, the step size 1/L0 overshoots where the gradient is large',
    },
  },
  testRanges: { T: '1..20' },

  notes:
    '(L0, L1)-smooth: the curvature is at most L0 + L1 |∇f(x)|. The term in 1/sqrt(k) is that of gradient descent on L0-smooth losses. No step is longer than 2/(3 L1).',
  tier: 'core',
});
