import { on, theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
import { hyperbolicBowl, quadratic } from 'boundlab/scenarios';

const bowl = (steepness: number) => on(hyperbolicBowl({ steepness, start: 4 }), { T: 1 });

export default theorem({
  title: 'Smoothed clipping under (L0, L1)-smoothness, convex',
  summary:
    'Step sizes $1/(L_0 + L_1\\|\\nabla f\\|/3)$ give a best gap of at most $\\frac{2 L_0 D^2}{3k - 2 L_1^2 D^2}$ ' +
    'once the denominator is positive',
  notes: 'The curvature is at most L0 + L1 |∇f(x)|. Where L1 = 0 the second claim gives L0 D^2/(2 k).',
  source: ['zhang2020', 'gorbunov2024'],

  assumes: ['convex', 'generalized-smooth(L0, L1)', 'minimizer'],
  method: 'x+ = x - ∇f(x)/(L0 + L1*|∇f(x)|/3)',
  when: 'L0 > 0',
  claims: {
    best: {
      claim: 'bestGap <= 2*L0*D^2/(3*k - 2*L1^2*D^2) when 3*k > 2*L1^2*D^2',
      standing: 'conjectured: the constants',
      mutants: { '2*L0*D^2/(3*k) when k >= 1': { reason: 'steep regions for nothing', counterexample: bowl(2) } },
    },
    step: {
      claim: '|x+ - x*|^2 + 2*(f(x) - f*)/(L0 + L1*|∇f(x)|/3) <= |x - x*|^2',
      standing: 'conjectured',
      summary: 'every step leads nearer to the minimizer',
      attainedAt: on(quadratic({ spectrum: [1], start: [1] }), { T: 1 }),
    },
  },
  proofIdea:
    'Expand the squared distance to the minimizer. For such convex losses, ' +
    '$\\langle\\nabla f, x - x^\\star\\rangle$ exceeds the gap by a term in the squared gradient, which pays for ' +
    'the square of the clipped step. At a gap $F$ the gradient is at most $\\sqrt{2L_0F} + 3L_1F$, so the step ' +
    'gains at least $3F/(2L_0 + 2L_1^2F)$. All $k$ gains together are at most $D^2$: solve that for the least $F$.',
  without: {
    clipping: {
      method: gradientDescent({ eta: '1/L0' }),
      counterexample: bowl(1),
      reason: 'the first step shoots far beyond the minimizer',
    },
  },
});
