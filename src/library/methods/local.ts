import { method } from '../../simulation/method.js';

/** How often the workers have met. */
const ROUNDS = 'r+ = r + 1 if mod(k + 1, H) = 0 else r';

/** M workers on the same function, each on samples of its own, are averaged every H steps. */
export const localSgd = method({
  title: 'Local SGD',
  steps: ['i = 1..M', 'y_i = x_i - eta*g_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k + 1, H) = 0 else y_i', ROUNDS],
});

/** Every worker has a function of its own: `fedAvg`, one step at a time. */
export const localGradientDescent = method({
  title: 'Local gradient descent',
  steps: ['y_i = x_i - eta*∇f_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k + 1, H) = 0 else y_i', ROUNDS],
});

/** One round a step. */
export const fedAvg = method({
  title: 'Federated averaging (local gradient descent)',
  steps: ['x_i = x', 'H times: x_i = x_i - eta*∇f_i(x_i)', 'x+ = mean_i x_i'],
});

/** Every worker minimizes its own function near the common x, exactly. */
export const fedProx = method({
  title: 'FedProx, exact proximal steps',
  steps: 'x+ = mean_i prox(f_i/rho, x)',
});

/** Steps are corrected by what the gradient of a worker's function differs from the mean gradient. */
export const scaffold = method({
  title: 'SCAFFOLD, full participation',
  steps: ['y_i = x', 'H times: y_i = y_i - eta*(∇f_i(y_i) - ∇f_i(x) + mean_j ∇f_j(x))', 'x+ = mean_i y_i'],
});

/** Every worker minimizes its own function near the common x, shifted by what it disagreed before. */
export const consensusAdmm = method({
  title: 'Consensus ADMM',
  steps: ['x_i+ = prox(f_i/rho, x - v_i)', 'x+ = mean_i (x_i+ + v_i)', 'v_i+ = v_i + x_i+ - x+'],
});

/**
 * Workers take shifted gradient steps, and once in m steps on average, all together, they meet at a mean and learn their shifts from it.
 *
 * source  Mishchenko et al., ProxSkip: yes! Local gradient steps provably lead to communication acceleration! Finally!, 2022
 */
export const proxSkip = method({
  title: 'ProxSkip',
  steps: [
    'c ~ 1..m',
    'y_i = x_i - eta*(∇f_i(x_i) - v_i)',
    'x+ = mean_i (y_i - m*eta*v_i) if c = 1 else mean_i y_i',
    'x_i+ = x+ if c = 1 else y_i',
    'v_i+ = v_i + (x_i+ - y_i)/(m*eta)',
    'r+ = r + 1 if c = 1 else r',
  ],
});

/** Elastic averaging, all at once: workers are pulled to the center, and it towards their mean. */
export const easgd = method({
  title: 'Synchronous elastic averaging SGD',
  steps: ['i = 1..p', 'x_i+ = x_i - eta*g_i(x_i) - al*(x_i - x)', 'x+ = (1 - be)*x + be*mean_i x_i'],
});

export const elasticGradientDescent = method({
  title: 'Elastic averaging on different data',
  steps: ['x_i+ = x_i - eta*∇f_i(x_i) - al*(x_i - x)', 'x+ = (1 - be)*x + be*mean_i x_i'],
});

const ARRIVING = ['x+ = x - eta*g(z_m)', 'z_m+ = x+'];

/** The server applies each gradient as it comes: it was computed at the model that its worker was last given. */
export const asynchronousSgd = method({
  title: 'Asynchronous SGD',
  steps: ['m ~ 1..M', ...ARRIVING],
});

export const roundRobinSgd = method({
  title: 'Asynchronous SGD, in turns',
  steps: ['m = mod(k, M) + 1', ...ARRIVING],
});

/** The same in any order of arrival: `m` is a formula for the worker of step k. */
export const orderedAsynchronousSgd = method({
  title: 'Asynchronous SGD, in a given order',
  steps: ['i = 1..M', 'x+ = x - eta*g(z_m)', 'z_i+ = x+ if i = m else z_i'],
});

/** Gradients that are up to `tau` steps late: `m` is a formula for the delay of step k, plus one. */
export const varyingDelaySgd = method({
  title: 'SGD with delays that vary',
  steps: ['i = 1..tau + 1', 'x+ = x - eta*g(z_m)', 'z_i+ = x+ if i = 1 else z_{i-1}'],
});
