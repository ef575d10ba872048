import { on, theorem } from 'boundlab/define';
import { newton, regularizedNewton } from 'boundlab/methods';

const outside = on({ x0: 2, T: 12 });

export default theorem({
  title: 'Newton’s method: no convergence on a strongly convex function',
  summary:
    'On $\\sqrt{1 + x^2} + x^2/8$, which is smooth and strongly convex with $\\kappa = 5$, the gap stays above $11/8$ from every start with $x_0 \\ge 2$',

  method: newton,
  parameters: { x0: '[2, inf)' },
  where: { 'f(x)': 'sqrt(1 + x^2) + x^2/8', 'x*': '0' },
  claims: {
    gap: {
      claim: 'gap >= 11/8',
      provenance: { derived: 'This is the gap at sqrt(3), and |x| >= sqrt(3) by the claim `outside`.' },
      mutants: {
        Delta: { counterexample: on({ x0: 10, T: 3 }), reason: 'claims that no iterate is better than the start' },
      },
      without: {
        'the full step': {
          method: regularizedNewton({ H: '1' }),
          counterexample: outside,
          reason: 'the method converges if the gradient regularizes the Hessian',
        },
      },
    },
    gradient: {
      summary: 'no iterate is nearly stationary',
      claim: 'gradSquared >= 27/16',
      provenance: { derived: 'This is the squared slope at sqrt(3).' },
      mutants: { '2': 'is false at the start 2' },
    },
    outside: {
      summary: 'the iterates never pass the cycle of the two points with the size sqrt(3)',
      claim: '|x| >= sqrt(3)',
      provenance: {
        derived:
          'With s = sqrt(1 + x^2), the step is x+ = -x^3/(1 + s^3/4). Its size increases with |x|, since s/|x| decreases, and it equals sqrt(3) at sqrt(3).',
      },
      mutants: { '|x| <= |x0|': 'claims that the iterates stay in the initial sublevel set' },
    },
    step: {
      summary: 'each step overshoots the minimizer',
      claim: 'x+ = -x^3/(1 + (1 + x^2)^(3/2)/4)',
      provenance: { derived: 'With s = sqrt(1 + x^2), the slope is x/s + x/4, and the curvature is 1/s^3 + 1/4.' },
      mutants: { '-x^3': 'is the step without the quadratic term' },
    },
  },

  proofIdea:
    'Far from 0 the curvature is about $1/4$, but the slope still has the term 1 of the root. So the step overshoots ' +
    'to the other side by about 4. The size of the next iterate increases with that of the current one, and ' +
    '$\\pm\\sqrt{3}$ is a cycle.',

  examples: outside,
  testRanges: { x0: '[2, 100]' },

  notes:
    'The function is also convex, PL and smooth, so the method has no global guarantee in any of these classes. The ' +
    'runs approach an attracting cycle with the size 3.08. From a start below sqrt(3), the method converges.',
  tier: 'core',
});
