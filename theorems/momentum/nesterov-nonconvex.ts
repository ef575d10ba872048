import { on, theorem } from 'boundlab/define';
import { nesterovWithMomentum } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

const parabola = on(quadratic({ spectrum: [1], start: [1] }), { eta: 0.02, beta: 0.5, T: 100 });

export default theorem({
  title: 'Nesterov’s method, smooth non-convex: O(1/k) rate',
  summary:
    'With a constant momentum $\\beta$ and a step size of order $(1 - \\beta)^2/L$, the mean squared gradient at the ' +
    'extrapolated points is at most $\\frac{2(1 - \\beta)\\Delta}{\\eta k}$',

  assumes: ['smooth(L)', 'bounded-below'],
  method: nesterovWithMomentum,
  where: ['0 <= beta < 1', '0 < eta <= min((1 - beta)^2/(1 + beta^3), (1 - beta)/6)/L'],
  claim: 'mean_{j<k} |∇f(y_j)|^2 <= 2*(1 - beta)*Delta/(eta*k) when k >= 1',

  source: 'yu2019momentum, Theorem 2',
  provenance: {
    published: 'yu2019momentum, Theorem 2',
    versionRead: 'ICML 2019; this is its case of one worker without noise',
  },

  proofIdea:
    'An auxiliary point, which adds the remaining effect of the momentum to the iterate, takes plain gradient steps ' +
    'of size $\\eta/(1 - \\beta)$. Apply the descent lemma there. Its distance from the iterate is a geometric sum of ' +
    'gradients, which the decrease covers if the step is short.',

  mutants: { '(1 - beta)*Delta/(2*eta*k)': { counterexample: parabola, reason: 'divides the bound by 4' } },
  examples: parabola,
  testRanges: { beta: '[0, 0.95]' },

  notes:
    'The source writes the method as PyTorch does, whose iterate is the extrapolated point y. The order is that of ' +
    'gradient descent.',
  tier: 'core',
});
