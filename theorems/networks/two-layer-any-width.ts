import { on, theorem } from 'boundlab/define';

const oneInput = on({ X: [[1]], y: [0], W0: [[20]], u: [1], gamma: 0.5, h: 1, k: 3 });

export default theorem({
  title: 'Two-layer networks with increasing activations: linear rate at any width',
  summary:
    'If the slope of the activation is at least $\\gamma$ and the inputs are linearly independent, the residual ' +
    'shrinks by $1 - \\eta\\gamma^2\\sigma_{\\min}(X)^2$ in each step, from any initial weights',

  setting:
    'Let gradient descent train the first layer $W$ of the network $v^\\top\\varphi(Wx)$ on half the squared errors ' +
    'of $n$ inputs, the rows of $X$. The output weights $v$ are fixed and have the norm 1. The activation is ' +
    '$\\varphi(z) = \\gamma z + (1 - \\gamma)\\tanh z$.',
  parameters: {
    n: '1..inf',
    d: '1..inf',
    m: '1..inf',
    X: '(-inf, inf)^(n x d)',
    y: '(-inf, inf)^n',
    W0: '(-inf, inf)^(m x d)',
    u: '(-inf, inf)^m',
    gamma: '(0, 1)',
    h: '(0, 1]',
    k: '1..inf',
  },
  where: {
    v: 'u/|u|',
    s: "sqrt(max(0, lambdaMin(X*X')))",
    b: 'sigmaMax(X)',
    nu: 'max_i |X_i|',
    M: '0.77*(1 - gamma)',
    eta: 'h/(2*b^2*max(1, M*nu*b*|r_0|/(gamma*s)^2))',
    Z_t: "X*W_t'",
    r_t: '(gamma*Z_t + (1 - gamma)*tanh(Z_t))*v - y',
    'S_{t,i<=n,j<=m}': 'r_t[i]*v_j*(1 - (1 - gamma)*tanh(Z_t[i, j])^2)',
    W_0: 'W0',
    'W_{t+1}': "W_t - eta*S_t'*X",
  },
  symbols: {
    X: 'inputs',
    y: 'labels',
    m: 'width',
    W0: '$A$ initial weights',
    u: 'direction of the output weights',
    v: 'output weights',
    gamma: 'smallest slope of the activation, whose largest is 1',
    M: 'bound on the curvature of the activation',
    s: 'smallest singular value of the inputs',
    b: 'largest singular value of the inputs',
    nu: 'largest norm of an input',
    h: 'step size as a fraction of the largest admissible one',
    eta: 'step size',
    Z: 'preactivations',
    r: 'residuals after t steps',
    S: 'gradient of the loss in the preactivations',
    W: 'weights after t steps',
    k: 'number of steps',
  },
  claim: '|r_k| <= (1 - eta*gamma^2*s^2)^k*|r_0| when s >= b/1000 and |u| > 0 and b > 0',

  source: 'oymak2019, Theorem 4.3',
  provenance: { published: 'oymak2019, Theorem 4.3', versionRead: 'ICML 2019; this is its case of one activation' },

  proofIdea:
    'At any weights, the singular values of the Jacobian lie between $\\gamma\\sigma_{\\min}(X)$ and $\\|X\\|$. A short ' +
    'step changes the Jacobian so little that the residual is multiplied by a matrix close to $I - \\eta JJ^\\top$.',

  tightness: { ratio: 0.99, on: oneInput },
  mutants: {
    '(1 - eta*gamma*s^2)^k*|r_0|': {
      counterexample: oneInput,
      reason: 'has the smallest slope in place of its square',
    },
  },
  testRanges: {
    n: '1..3',
    d: '1..4',
    m: '1..4',
    X: '[-2, 2]^(n x d)',
    y: '[-2, 2]^n',
    W0: '[-3, 3]^(m x d)',
    u: '[-1, 1]^m',
    gamma: '[0.05, 0.99]',
    k: '1..6',
  },

  notes:
    'The source allows any activation with a positive least slope and a bounded curvature. It needs no more inputs ' +
    'than dimensions, and excludes ReLU and tanh. The bound does not improve with the width.',
  tier: 'core',
});
