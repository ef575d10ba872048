import { on, theorem } from 'boundlab';
import { outerMomentum } from 'boundlab/methods';
import { sameCurvature } from 'boundlab/scenarios';

const at = (beta: number, c: number, H: number, alpha: number) =>
  on(sameCurvature({ curvature: 1, start: [0], centers: [[1], [3]] }), { beta, c, H, alpha });

export default theorem({
  title: 'DiLoCo: stability of outer momentum',
  summary:
    'On quadratics, an outer step size $\\alpha$ with Nesterov momentum $\\beta$ is stable exactly if $\\alpha s ' +
    '< \\frac{2 + 2\\beta}{1 + 2\\beta}$, where the inner steps remove the fraction $s$ of the error',
  notes:
    'All workers have the curvature h. The inner method is gradient descent, where DiLoCo uses AdamW; step ' +
    'sizes up to 1/h keep s <= 1. The heavy-ball momentum of SlowMo has the limit 2 + 2 beta.',
  source: ['douillard2023', 'wang2020slowmo'],

  assumes: ['finite-sum(n)', 'isotropic(h)@each'],
  method: outerMomentum,
  parameters: { H: '1..inf', c: '(0, 2)', eta: 'c/h', beta: '[0, 1)', alpha: '(0, inf)' },
  testRanges: { H: '1..30', c: '[0.01, 1.9]', beta: '[0, 0.95]', alpha: '[0.01, 4]' },
  symbols: {
    H: 'inner steps in a round',
    c: 'their size times the curvature',
    beta: 'outer momentum',
    alpha: '$\\alpha$ outer step size [1]',
    s: 'fraction of the error that they remove: the curvature that the outer step sees',
  },
  where: { s: '(1 - (1 - eta*h)^H)' },
  claim: 'x -> x* <=> alpha*s < (2 + 2*beta)/(1 + 2*beta)',
  standing: 'conjectured: the threshold',
  proofIdea:
    'The inner steps remove the fraction $s$ of the error, so the outer method sees a quadratic of curvature $s$. ' +
    'One root of its recursion passes $-1$ at the limit.',

  examples: [at(0.9, 0.1, 20, 1.5), at(0.9, 0.1, 20, 1.6)],
  mutants: {
    'alpha*s < 2*(1 + beta)': 'the limit of the heavy ball',
    'alpha*s < 2': 'the limit without momentum',
    'alpha*eta*h*H < (2 + 2*beta)/(1 + 2*beta)': 'as if inner steps never arrived',
  },
  without: { c: { counterexample: at(0.5, 2.1, 2, 0.1), reason: 'inner steps that diverge' } },
});
