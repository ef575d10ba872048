import { on, theorem } from 'boundlab';

const one = on({ X: [[1, 0]], w: [0, 0], a: [1, 1], k: 20, eta: 0.1, mu: 0.01 });

export default theorem({
  title: 'Grokking in ridge regression',
  summary:
    'From a large initialization with weight decay $\\mu$, the training error decreases at the rate of the ' +
    'data, but the test error only like $(1 - \\eta\\mu)^k$',
  setting:
    'Let descent with the weight decay $\\mu$ and short steps run on least squares with the exact labels $Xw$, and ' +
    'more weights than examples. The left side is the training error.',
  notes:
    'On white inputs the test error is |x - w|. Short steps need about 1 + s/mu times as long for it as for the training error. It ends small if Q w and mu |w|/s are.',
  source: 'lyu2023, for the phenomenon',

  parameters: {
    n: '1..inf',
    d: '2..inf',
    X: '(-inf, inf)^(n x d)',
    w: '(-inf, inf)^d',
    a: '(-inf, inf)^d',
    k: '1..inf',
    eta: '(0, inf)',
    mu: '(0, inf)',
  },
  testRanges: {
    n: '1..3',
    d: '2..6',
    X: '[-1, 1]^(n x d)',
    w: '[-1, 1]^d',
    a: '[-10, 10]^d',
    k: '1..60',
    eta: '[0.01, 0.9]',
    mu: '[0.001, 0.1]',
  },
  when: ['n < d', 's > 0.01', 'eta*(mu + |X|_2^2/n) <= 1'],
  where: {
    x_0: 'a',
    'x_{t+1}': "(1 - eta*mu)*x_t - eta*X'*X*(x_t - w)/n",
    s: "lambdaMin(X*X')/n",
    Q: 'I - pinv(X)*X',
  },
  symbols: {
    X: 'inputs',
    w: 'true weights',
    x: 'iterates',
    a: 'their start',
    s: 'least curvature that is not 0',
    Q: 'projection on what no example sees',
    k: 'steps',
    eta: 'step size',
    mu: 'weight decay',
  },
  claims: {
    training: {
      claim: '|X*(x_k - w)| <= (1 - eta*(s + mu))^k*|X*(a - w)| + mu*sqrt(n/s)*|w - Q*w|',
      standing: 'conjectured',
      attainedAt: one,
      mutants: { '(1 - eta*(s + mu))^k*|X*(a - w)|': 'decay without a bias' },
    },
    test: {
      claim: '|x_k - w| >= (1 - eta*mu)^k*|Q*a| - |Q*w|',
      standing: 'conjectured',
      summary: 'while the test error stays',
      attainedAt: on(one, { a: [0, 1] }),
      mutants: { '|x_k - w| <= (1 - eta*(s + mu))^k*|a - w + Q*w| + mu*|w - Q*w|/s + |Q*w|': 'the pace of training' },
    },
    late: {
      claim: '|x_k - w| <= (1 - eta*mu)^k*|a - w + Q*w| + mu*|w - Q*w|/s + |Q*w|',
      standing: 'conjectured',
      summary: 'until decay removes it',
      attainedAt: on(one, { a: [0, 1] }),
    },
  },
  proofIdea:
    'Along the eigenvectors of the Hessian, of the eigenvalues $h_i$, the loss is a sum of quadratics. A weight ' +
    'that the examples see has the curvature $h_i + \\mu$, and ends $\\mu w_i/(h_i + \\mu)$ away from its true ' +
    'value. The others have only the curvature $\\mu$.',
});
