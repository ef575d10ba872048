import { on, theorem } from 'boundlab';

const one = (q: number, k: number) => on({ A: [[1]], z: [1], q, k });

export default theorem({
  title: 'Discretization error of gradient descent on a quadratic',
  summary:
    'On a convex quadratic with $\\eta \\le 1/L$, gradient descent stays within $\\eta L D/e$ of the gradient flow ' +
    'at all times',
  setting: 'Let gradient descent and gradient flow start at the same point of a convex quadratic.',
  notes:
    'For any positive semidefinite Hessian, with the minimizer 0. On general smooth losses the distance can grow exponentially in time.',

  parameters: { d: '1..inf', A: '(-inf, inf)^(d x d)', z: '(-inf, inf)^d', q: '(0, 1]', k: '0..inf' },
  testRanges: { d: '1..3', A: '[-1, 1]^(d x d)', z: '[-2, 2]^d', q: '[0.01, 1]', k: '0..100' },
  when: '|A|_F > 0.1',
  where: { H: "A*A'", eta: 'q/|H|_2', x_0: 'z', 'x_{t+1}': 'x_t - eta*H*x_t', 'y(t)': 'expm(-t*H)*z' },
  symbols: {
    d: 'weights',
    H: 'Hessian',
    A: 'a root of it',
    z: 'the start',
    eta: 'step size',
    q: 'step size times the largest curvature',
    k: 'steps',
    x: 'iterates',
    y: 'gradient flow at the time t',
  },
  claim: '|x_k - y(eta*k)| <= q*|z|/exp(1)',
  standing: 'conjectured',
  scale: '|z|/100',
  proofIdea:
    'Along a curvature $s/\\eta$, descent leaves $(1 - s)^k$ and the flow $e^{-sk}$. They differ by at most ' +
    '$ks^2e^{-sk}$, and that is at most $s/e \\le q/e$.',

  attainedAt: one(1, 1),
  mutants: {
    'q*|z|/6': 'less than half of it',
    'q^2*|z|': { counterexample: one(0.1, 10), reason: 'an error of second order' },
  },
  without: { q: { counterexample: one(2.1, 10), reason: 'longer steps diverge' } },
});
