import { on, theorem } from 'boundlab';
import { linearLosses } from 'boundlab/scenarios';

export default theorem({
  title: 'Two runs of SGD on neighboring training sets, any step sizes',
  summary:
    'For convex, $\\beta$-smooth and $L$-Lipschitz losses and $\\alpha_t \\le 2/\\beta$, replacing one of $n$ examples changes the expected loss on any example by at most $\\frac{2L^2}{n}\\sum_t \\alpha_t$',
  notes:
    'The two runs are a system of indexed equations, and the step sizes and the examples are arbitrary. For the generalization gap, see stability/sgd-convex-uniform.',
  source: 'hardt2016, Theorem 3.8',

  assumes: ['convex@each', 'smooth(beta)@each', 'lipschitz(L)@each'],
  method: [
    'i_t ~ 1..n',
    'w_{t+1} = w_t - alpha_t*∇f(w_t; z_{i_t})',
    'v_0 = w_0',
    'v_{t+1} = v_t - alpha_t*∇f(v_t; y_{i_t})',
  ],
  where: ['n ∈ ℕ', 'z_1, ..., z_n ∈ Z', 'y_1 ∈ Z', 'y_i = z_i, i = 2..n', '0 < alpha_t <= 2/beta'],
  claim: 'sup_z E[|f(w_T; z) - f(v_T; z)|] <= 2*L^2/n*sum_{t=0}^{T-1} alpha_t',
  standing: 'hardt2016, Theorem 3.8',
  symbols: { n: 'number of examples', zBase: '$z$ any test example' },
  proofIdea:
    'A step on a common example does not increase the distance of the two runs. With probability $1/n$ the examples ' +
    'differ, and the distance grows by at most $2L\\alpha_t$. The loss changes by at most $L$ times that distance.',
  mutants: {
    'L^2/(2*n)*sum_{t=0}^{T-1} alpha_t': {
      counterexample: on(linearLosses({ examples: [[-1], [1]], L: 1, start: [0] }), { n: 1, zBase: 1, T: 1 }),
      reason: 'a quarter of the bound',
    },
  },
});
