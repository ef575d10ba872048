import { method } from '../../simulation/method.js';

const SAGA = [
  'i ~ 1..n',
  'x+ = x - eta*(∇f_i(x) - t_i + mean_j t_j)',
  't_i+ = ∇f_i(x)',
  // Where the entries of the table were computed.
  'z_i+ = x',
];

/** The table starts with the gradients at x_0. */
export const saga = method({
  title: 'SAGA',
  steps: ['t_i0 = ∇f_i(x0)', ...SAGA],
});

/** The table starts with gradients at any points, as it is found in the middle of a run. */
export const sagaFromMemory = method({
  title: 'SAGA from any table',
  steps: ['any z_i0', 't_i0 = ∇f_i(z_i0)', ...SAGA],
});

/** The table starts at zero. */
export const sag = method({
  title: 'Stochastic average gradient',
  steps: ['i ~ 1..n', 't_i+ = ∇f_i(x)', 'x+ = x - eta*(mean_j t_j + (t_i+ - t_i)/n)'],
});

/** One epoch a step, whose result is one of the first m inner iterates, each as likely: it is drawn beforehand. */
export const svrg = method({
  title: 'SVRG',
  steps: ['s ~ 0..m-1', 'y = x', 's times: i ~ 1..n, y = y - eta*(∇f_i(y) - ∇f_i(x) + ∇f(x))', 'x+ = y'],
});

/** The reference w is renewed once in m steps. */
export const looplessSvrg = method({
  title: 'Loopless SVRG',
  steps: ['i ~ 1..n', 'c ~ 1..m', 'x+ = x - eta*(∇f_i(x) - ∇f_i(w) + ∇f(w))', 'w+ = x if c = 1 else w'],
});

/** One outer iteration a step, whose result is one of its inner iterates, each as likely: it is drawn beforehand. */
export const sarah = method({
  title: 'SARAH',
  steps: [
    's ~ 0..m',
    'y = x',
    'z = x',
    'v = ∇f(x)',
    's times: i ~ 1..n, v = v + ∇f_i(y) - ∇f_i(z), z = y, y = y - eta*v',
    'x+ = y',
  ],
});

/** The estimate follows the gradient by its changes on b samples. */
const CHANGES = ['u = v', 'b times: i ~ 1..n, u = u + (∇f_i(x) - ∇f_i(x-))/b'];

/** Once in m steps, at random, the estimate is the gradient itself. */
export const page = method({
  title: 'PAGE',
  steps: ['c ~ 1..m', ...CHANGES, 'v+ = ∇f(x) if k = 0 or c = 1 else u', 'x+ = x - eta*v+'],
});

/** Every m steps the estimate is the gradient itself. */
export const spider = method({
  title: 'SPIDER',
  steps: [...CHANGES, 'v+ = ∇f(x) if mod(k, m) = 0 else u', 'x+ = x - eta*v+'],
});

/** Recursive momentum: one sample at two points. The estimate starts as the mean of b samples. */
export const storm = method({
  title: 'STORM',
  steps: ['j = 1..b', 'd+ = mean_j g_j(x) if k = 0 else g(x) + (1 - a)*(d - g(x-))', 'x+ = x - eta*d+'],
});
