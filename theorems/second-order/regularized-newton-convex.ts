import { on, theorem } from 'boundlab/define';
import { regularizedNewton } from 'boundlab/methods';
import { cubicBowl } from 'boundlab/scenarios';

const cubic = on(cubicBowl({ curvatures: [0.1], M: 10, start: [2] }), { H: 'M/2', T: 40 });

export default theorem({
  title: 'Newton’s method with gradient regularization, convex: O(1/k²) rate',
  summary:
    'On convex functions with an $M$-Lipschitz Hessian and for $H \\ge M/2$, the gap is at most ' +
    '$16eHR^3/k^2$ from any start, unless it is below a term that falls like $e^{-k/3}$',

  assumes: ['convex', 'hessian-lipschitz(M)', 'sublevel-radius(R)', 'minimizer'],
  method: regularizedNewton,
  where: ['H >= M/2'],
  symbols: { R: 'radius of the initial sublevel set [X]', H: 'regularization constant [F/X^3]' },
  claims: {
    rate: {
      claim: 'gap <= max(16*exp(1)*H*R^3/k^2, R*|∇f(x0)|*exp(-k/3)) when k >= 1',
      provenance: {
        derived:
          'Write g for the norm of the gradient. Convexity gives gap <= R g, so by the claim `descent` a step raises gap^(-1/2) by at least (g+/g)^(3/2)/(4 sqrt(H R^3)). Sum over the steps, and bound the arithmetic mean of the quotients by their geometric mean: gap_k <= 16 H R^3 (g_0/g_k)^(3/k)/k^2. If g_k >= g_0 exp(-k/3), this is at most the first term. Otherwise R g_k is at most the second.',
      },
      mutants: {
        'H*R^3/(100*k^2)': { counterexample: cubic, reason: 'has the constant 1/100, and omits the second term' },
      },
    },
    descent: {
      summary: 'a step lowers the loss by the squared next gradient over twice the shift',
      claim: '|∇f(x+)|^2 <= 2*sqrt(H*|∇f(x)|)*(f(x) - f(x+))',
      provenance: {
        derived:
          'Let l = sqrt(H |∇f(x)|) be the shift, and s the step. Then |s| <= l/H, and |∇f(x+) + l s| <= M |s|^2/2 <= l |s|. Squaring gives |∇f(x+)|^2 <= -2 l <∇f(x+), s>, and by convexity -<∇f(x+), s> <= f(x) - f(x+).',
      },
      mutants: {
        'sqrt(H*|∇f(x)|)*(f(x) - f(x+))/4': { counterexample: cubic, reason: 'claims eight times the decrease' },
      },
    },
  },

  source: 'doikov2023, for the method and the order',

  proofIdea:
    'The shift $\\lambda = \\sqrt{H\\|\\nabla f(x)\\|}$ keeps the step so short that the error of the quadratic model ' +
    'is below $\\lambda$ times its length. So the loss falls by at least $\\|\\nabla f(x^+)\\|^2/(2\\lambda)$. Either ' +
    'the gradient falls at a linear rate, or most steps raise the inverse root of the gap by a constant.',

  examples: cubic,
  testRanges: { H: '[M/2, 10*M]', T: '1..20' },

  notes:
    'The constants are ours. A step solves one linear system, as in Newton’s method, while cubic regularization ' +
    'solves a nonlinear equation.',
  tier: 'core',
});
