import { on, theorem } from 'boundlab';

const short = on({ b: [1, -1, 2], h: 0.7, q: 0.007, k: 2 });
const two = on({ b: [1, -1], h: 1, q: 0.5, k: 3 });

export default theorem({
  title: 'Random reshuffling on a quadratic: exact noise floor',
  summary:
    'For components with a common Hessian and $\\eta h n \\le 1$, the mean squared distance at the end of an epoch ' +
    'is $O(\\eta^3)$, compared with $O(\\eta)$ for sampling with replacement',
  setting: 'Let SGD go $k$ times through $n$ quadratics of one curvature: reshuffled, or in one random order.',
  notes:
    'Mean squared distances at the ends of epochs, from the minimizer 0; they add up over the eigenvalues h. For ' +
    'small eta h n the floor is eta^3 h V n (n + 1)/24 with reshuffling, eta^2 V (n + 1)/12 with one random order, ' +
    'and eta V/(2 h) with replacement. A chosen order can beat reshuffling.',
  source: 'cha2023',

  parameters: { n: '2..4', b: '(-inf, inf)^n', h: '(0, inf)', q: '(0, 2)', eta: 'q/h', k: '1..4' },
  testRanges: { b: '[-3, 3]^n', h: '[0.1, 10]', q: '[0.001, 1.5]' },
  when: ['n + k <= 5', 'V > 0.001'],
  where: {
    g_i: 'b_i - mean_j b_j',
    V: 'mean_i g_i^2',
    p_t: '~ permutation^n',
    'x_{t,0}': 'x_{t-1,n} if t > 1 else 0',
    'x_{t,i+1}': 'x_{t,i} - eta*(h*x_{t,i} + g_{p_{t,i+1}})',
    'y_{t,0}': 'y_{t-1,n} if t > 1 else 0',
    'y_{t,i+1}': 'y_{t,i} - eta*(h*y_{t,i} + g_{p_{1,i+1}})',
    c: '1 - eta*h',
    W: 'eta^2*V*n/(n - 1)*((1 - c^(2*n))/(1 - c^2) - (1 - c^n)^2/((1 - c)^2*n))',
  },
  symbols: {
    n: 'examples',
    k: 'epochs',
    b: 'any numbers',
    g: 'slopes of the examples at the minimum',
    V: 'their mean square',
    h: 'curvature',
    eta: 'step size',
    q: 'their product',
    p: 'order in epoch t',
    x: 'iterates with a new order in each epoch',
    y: 'those with the first order forever',
    c: 'what a step leaves of the distance',
    W: 'mean square of what an epoch adds',
  },
  claims: {
    floor: {
      claim: 'E[x_{k,n}^2] <= eta^3*h*V*n*(n + 1)/8 when eta*h*n <= 1',
      standing: 'conjectured: the exact floors',
      tightness: { 0.7: two },
      mutants: {
        'eta^3*h*V*n*(n + 1)/24': { counterexample: two, reason: 'the constant of the shortest steps, for all' },
      },
    },
    lower: {
      claim: 'E[x_{k,n}^2] <= E[y_{k,n}^2] when eta*h <= 1',
      standing: 'conjectured',
      summary: 'one random order forever is no better',
      attainedAt: on(short, { k: 1 }),
      mutants: {
        'when eta*h <= 1.5': {
          counterexample: on(short, { q: 1.5 }),
          reason: 'long steps, with which an epoch undoes the last',
        },
      },
    },
    anew: {
      claim: 'E[x_{k,n}^2] = W*(1 - c^(2*n*k))/(1 - c^(2*n))',
      standing: 'conjectured',
      summary: 'with a new order in each epoch',
      // W is a difference of numbers of this size.
      scale: 'eta^2*V',
      mutants: { 'eta^2*V*(1 - c^(2*n*k))/(1 - c^2)': 'no better than drawing with replacement' },
    },
    once: {
      claim: 'E[y_{k,n}^2] = W*(1 - c^(n*k))^2/(1 - c^n)^2',
      standing: 'conjectured',
      scale: 'eta^2*V',
      summary: 'with one order forever',
      mutants: {
        'W*(1 - c^(2*n*k))/(1 - c^(2*n))': { reason: 'as good as a new order in each epoch', counterexample: short },
      },
    },
  },
  proofIdea:
    'An epoch shrinks the error by $c^n$, and adds the gradients at the minimizer with the weights $\\eta c^i$. The ' +
    'gradients sum to 0, so only the differences of these weights count, which are at most $\\eta^2 h$ from one to ' +
    'the next. With new orders the terms of the epochs are independent, and their squares add up. With one order ' +
    'they are identical, and add up before they are squared.',
  examples: short,
});
