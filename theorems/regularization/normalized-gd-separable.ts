import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

export default theorem({
  title: 'Normalized gradient descent on separable data: linear rate',
  summary:
    'On data with margin $\\gamma$, normalized steps of length $\\eta$ decrease the exponential loss like ' +
    '$(\\cosh\\eta - \\gamma\\sinh\\eta)^k$',
  setting:
    'Let normalized gradient descent take steps of length $\\eta$ from 0, on the mean exponential loss of examples ' +
    'of norm at most 1 that a hyperplane through 0 separates with the margin $\\gamma$.',
  notes:
    'Any examples of length at most 1 that a plane through 0 separates. The best length has tanh(eta) = gamma, and gives the factor sqrt(1 - gamma^2) of AdaBoost. Plain gradient descent has the rate 1/k only.',
  source: ['freund1997', 'ji2021'],

  parameters: { n: '1..inf', d: '1..inf', r: '(-inf, inf)^(n x d)', u: '(-inf, inf)^d', k: '1..inf', eta: '(0, inf)' },
  testRanges: { n: '1..4', d: '1..3', r: '[-1, 1]^(n x d)', u: '[-1, 1]^d', k: '1..12', eta: '[0.01, 2]' },
  when: 'gamma > 0.01',
  where: {
    z_i: 'sign(<r_i, u>)*r_i/max(1, |r_i|)',
    gamma: 'min_{i<=n} <z_i, u>/|u|',
    'f(w)': 'mean_{i<=n} exp(-<z_i, w>)',
    x_0: '0_d',
    'x_{t+1}': 'x_t - eta*∇f(x_t)/|∇f(x_t)|',
  },
  symbols: {
    r: 'inputs',
    u: 'normal vector of the plane',
    z: 'examples times their labels',
    gamma: '$\\gamma$ margin',
    f: 'the exponential loss',
    x: 'iterates',
    eta: 'length of a step',
  },
  claim: 'f(x_k) <= (cosh(eta)*(1 - gamma*tanh(eta)))^k',
  standing: 'conjectured',
  proofIdea:
    'The gradient over the loss is minus a weighted mean of the examples, so its length is at least the margin. By ' +
    'convexity $e^{-\\eta s} \\le \\cosh\\eta - s\\sinh\\eta$ for $|s| \\le 1$. As in boosting, a step then leaves ' +
    'at most $\\cosh\\eta - \\gamma\\sinh\\eta$ of the loss.',

  attainedAt: on({ r: [[1]], u: [1], eta: 0.5, k: 5 }),
  mutants: {
    'exp(-gamma*eta*k)': {
      counterexample: on({ r: rows('0.2 0.9; 0.2 0.9; 0.2 -0.9'), u: [1, 0], eta: 2, k: 1 }),
      reason: 'long steps that never overshoot',
    },
  },
  without: {
    'steps of fixed length': {
      where: { 'x_{t+1}': 'x_t - eta*∇f(x_t)' },
      reason: 'plain gradient descent converges only sublinearly',
    },
  },
});
