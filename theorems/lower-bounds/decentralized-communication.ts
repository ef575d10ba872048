import { on, theorem } from 'boundlab';

const path = (n: number, k: number) => on({ n, k, kappa: 9, eta: 0.1 });

export default theorem({
  title: 'Lower bound for decentralized optimization',
  summary:
    'On a path of $n$ nodes, there is a strongly convex problem that needs ' +
    '$\\Omega(n\\sqrt{\\kappa}\\log(1/\\varepsilon))$ communication rounds for accuracy $\\varepsilon$',
  setting:
    'Let the two ends of a path of nodes hold the odd and the even links of a chain of coordinates, and let all ' +
    'start at 0.',
  notes:
    'The objective is Nesterov’s tridiagonal quadratic. One end of the path holds its odd terms, and the other end ' +
    'its even terms. No method that combines gradients and the messages of neighbors reveals a coordinate sooner ' +
    'than the tested one, and the claim grants it the best values in all revealed coordinates.',
  source: ['scaman2017, Theorem 1', 'arjevani2015'],

  parameters: { n: '2..5', k: '0..9', kappa: '[2, 12]', eta: '[0.01, 1]' },
  where: {
    a: '(kappa - 1)/8',
    q: '(sqrt(kappa) - 1)/(sqrt(kappa) + 1)',
    'z_{j<=12}': 'q^j',
    'u(x)': '(x_1 - 1)^2 + sum_{j=1}^{5} (x_{2*j} - x_{2*j+1})^2 + (1 - q)*x_12^2',
    'v(x)': 'sum_{j=1}^{6} (x_{2*j-1} - x_{2*j})^2',
    'f_i(x)': '|x|^2/2 + n*a*(u(x) if i = 1 else v(x) if i = n else 0)',
    'y_{0,i}': '0_12',
    'x_{t,i}': 'y_{t,i} - eta*∇f_i(y_{t,i})',
    'y_{t+1,i}': 'sum_{j=1}^{n} (x_{t,j} if |i - j| <= 1 else 0)/3',
    b_i: 'z if x_{k,i} != 0 else 0',
  },
  symbols: {
    n: 'nodes of a path',
    k: 'rounds of messages',
    kappa: '$\\kappa$ condition number of the mean loss',
    eta: 'step size',
    a: 'strength of the links',
    q: 'what a crossing leaves',
    z: 'the minimizer',
    u: 'even links',
    v: 'odd links',
    f: 'losses of the nodes',
    x: 'their models',
    y: 'the same mixed',
    b: 'best model on the coordinates that node i has reached',
  },
  claims: {
    rate: {
      claim: 'min_{i=1}^{n} |b_i - z|^2 >= q^(2*k/(n - 1) + 4)',
      standing: 'conjectured: the constant',
      tightness: { 0.74: path(3, 4) },
      mutants: { 'q^(k/(n - 1) + 4)': { counterexample: path(3, 4), reason: 'half as fast' } },
    },
    bound: {
      claim: 'min_{i=1}^{n} |b_i - z|^2 >= sum_{j=2+floor(k/(n - 1))}^{12} q^(2*j)',
      standing: 'conjectured',
      summary: 'exactly: one coordinate for each crossing',
      attainedAt: [path(3, 4), path(5, 7)],
      mutants: { 'sum_{j=2+floor(k/(2*(n - 1)))}^{12} q^(2*j)': 'half as fast' },
      without: {
        'neighbours only': {
          where: { 'y_{t+1,i}': 'mean_{j=1}^{n} x_{t,j}' },
          reason: 'on a complete graph, information reaches every node in one round',
        },
      },
    },
    minimizer: {
      claim: 'sum_{i=1}^{n} ∇f_i(z) = 0',
      standing: 'conjectured',
      scale: 'n*kappa',
      summary: 'z is the minimizer',
      mutants: { '∇f_1(z) = 0': 'that of one node' },
    },
  },
  proofIdea:
    'One end of the network holds the couplings of odd coordinates to the next, the other end those of even ones. ' +
    'So each new coordinate needs the last to have crossed the network. The optimum has the entries $q^j$, and all ' +
    'that are not reached are missing from every model.',
});
