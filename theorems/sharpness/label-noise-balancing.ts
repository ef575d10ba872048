import { on, theorem } from 'boundlab';

/** A minimum of one example, with layers that differ. */
const fitted = on({ X: [[1]], y: [1], u: [1.25], v: [0.8], s: 1, eta: 0.2 });

export default theorem({
  title: 'Label noise balances two layers',
  summary:
    'In a diagonal linear network, SGD with label noise of size $s$ shrinks the imbalance $|u_j^2 - v_j^2|$ ' +
    'in expectation by a fraction of order $\\eta^2s^2$ per step',
  setting:
    'Let a network answer $\\sum_j u_j v_j z_j$ to an input $z$, and take a step of SGD on half the squared error ' +
    'of a random example, whose label is off by $\\pm s$.',
  notes:
    'Inputs have entries up to 1. Of all weights with the same products the balanced ones are flattest: at a minimum the trace of the Hessian is the sum of u_j^2 + v_j^2, each times the mean square of feature j.',
  source: 'blanc2020, for the effect',

  parameters: {
    n: '1..inf',
    d: '1..inf',
    X: '[-1, 1]^(n x d)',
    y: '(-inf, inf)^n',
    u: '(-inf, inf)^d',
    v: '(-inf, inf)^d',
    s: '[0, inf)',
    eta: '(0, inf)',
  },
  testRanges: {
    n: '1..4',
    d: '1..3',
    y: '[-2, 2]^n',
    u: '[-1.5, 1.5]^d',
    v: '[-1.5, 1.5]^d',
    s: '[0, 2]',
    eta: '(0, 0.5]',
  },
  where: {
    i: '~ 1..n',
    xi: '~ signs',
    'l(p, q)': '(<X_i, p*q> - y_i - s*xi)^2/2',
    a: 'u - eta*∇_p l(u, v)',
    b: 'v - eta*∇_q l(u, v)',
  },
  symbols: {
    X: 'inputs',
    y: 'labels',
    i: 'the example of the step',
    xi: '$\\xi$ sign of the noise in its label',
    s: 'its size',
    l: 'its loss',
    u: 'first layer',
    v: 'second layer',
    a: 'the first after the step',
    b: 'the second',
    eta: 'step size',
  },
  claim:
    'E[|a^2 - b^2|_1] <= sum_j (1 - eta^2*s^2*mean_m X_mj^2)*|u_j^2 - v_j^2| when eta*(|X*(u*v) - y|_inf + s) <= 1',
  standing: 'conjectured',
  proofIdea:
    'A step multiplies $u_j^2 - v_j^2$ by $1 - \\eta^2 g^2$, where $g$ is the derivative of the loss in their ' +
    'product. With noisy labels the squared error is at least $s^2$ on average, even at a minimum.',

  attainedAt: fitted,
  mutants: {
    'sum_j (1 - eta*s^2*mean_m X_mj^2)*|u_j^2 - v_j^2|': 'the first power of the step',
    'when eta <= 1': { counterexample: on(fitted, { y: [-2], eta: 0.5 }), reason: 'steps of any length' },
  },
  without: {
    'the noise': {
      where: { xi: '0' },
      counterexample: fitted,
      reason: 'without label noise, the gradient vanishes at an unbalanced minimum',
    },
  },
});
