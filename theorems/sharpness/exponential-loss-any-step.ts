import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Adaptive gradient descent on the exponential loss',
  summary:
    'On data with margin $\\gamma$, gradient descent on the logarithm of the loss reaches ' +
    '$\\exp(-\\eta(\\gamma^2T - 1)/2)$ at its average iterate, for any step size',
  setting:
    'Let a hyperplane through 0 separate examples $z_i$ of norm at most 1 with the margin $\\gamma$, and let ' +
    'gradient descent run on the logarithm of their mean exponential loss $f$.',
  notes: 'Any examples of length at most 1 that a plane through 0 separates, and any step size.',
  source: 'zhang2025',

  parameters: { n: '1..inf', d: '1..inf', r: '(-inf, inf)^(n x d)', u: '(-inf, inf)^d', T: '1..inf', eta: '(0, inf)' },
  testRanges: { T: '1..20', n: '1..5', d: '1..4', r: '[-1, 1]^(n x d)', u: '[-1, 1]^d', eta: '[0.1, 30]' },
  when: 'gamma > 0.01',
  where: {
    z_i: 'sign(<r_i, u>)*r_i/max(1, |r_i|)',
    gamma: 'min_i <z_i, u>/|u|',
    'f(w)': 'mean_i exp(-<z_i, w>)',
    x_0: '0_d',
    'x_{t+1}': 'x_t - eta*∇f(x_t)/f(x_t)',
  },
  symbols: {
    r: 'inputs',
    u: 'normal vector of a separating plane',
    z: 'examples times their labels',
    gamma: '$\\gamma$ margin',
    eta: 'step size',
    f: 'exponential loss',
    x: 'iterates',
    T: 'their number',
  },
  claim: 'f(mean_{t=0}^{T-1} x_t) <= exp(-eta/2*(gamma^2*T - 1))',
  standing: 'conjectured: the constant',
  proofIdea:
    'These are plain gradient steps on $\\log f$, which is convex with gradients of norm at most 1. Bound their ' +
    'regret against the normal of the plane of length $\\gamma\\eta T$, where $\\log f \\le -\\gamma^2\\eta T$. By ' +
    'Jensen’s inequality the mean of the iterates does as well as they do on average.',
  attainedAt: on({ r: [[1]], u: [1], eta: 1, T: 5 }),
  mutants: { 'exp(-eta*(gamma^2*T - 1))': 'twice the exponent' },
  without: {
    'the division by the loss': {
      where: { 'x_{t+1}': 'x_t - eta*∇f(x_t)' },
      reason: 'plain steps shrink with the loss',
    },
  },
});
