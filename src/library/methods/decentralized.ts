import { method } from '../../simulation/method.js';

/** The iterate is the mean of the nodes. */
const MEAN = 'x+ = mean_i x_i+';
/** What is averaged are the nodes' updates, one gradient step on their own function from the common start. */
const UPDATES = 'x_i0 = x0 - eta*∇f_i(x0)';

/** Every node replaces its vector by the weighted average of its neighbours' and its own. */
export const gossipAveraging = method({
  title: 'Gossip averaging',
  steps: [UPDATES, 'x_i+ = sum_j W_ij*x_j', MEAN],
});

/** Gossip with momentum from Chebyshev polynomials, for networks whose rate is at most rho > 0. */
export const chebyshevGossip = method({
  title: 'Chebyshev-accelerated gossip',
  steps: [
    UPDATES,
    'a0 = 1',
    'c = (1 if k = 0 else 2)/rho*a',
    'a+ = c - b',
    'b+ = a',
    'x_i+ = c/a+*sum_j W_ij*x_j - b/a+*x_i-',
    MEAN,
  ],
});

/** Each node averages with its neighbours and takes a gradient step on its own function. */
export const decentralizedGradientDescent = method({
  title: 'Decentralized gradient descent',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i)', MEAN],
});

/** D-PSGD. The noise is what a sample of the mean function has beside its gradient, drawn anew at each node. */
export const decentralizedSgd = method({
  title: 'Decentralized SGD',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*(∇f_i(x_i) + g_i(x_i) - ∇f(x_i))', MEAN],
});

/** Every node follows an estimate of the mean gradient, which it mixes with its neighbours' and corrects by its own change. */
export const gradientTracking = method({
  title: 'Gradient tracking (DIGing)',
  steps: ['y_i0 = ∇f_i(x0)', 'x_i+ = sum_j W_ij*x_j - eta*y_i', 'y_i+ = sum_j W_ij*y_j + ∇f_i(x_i+) - ∇f_i(x_i)', MEAN],
});

/** Decentralized gradient descent that adds up by how much its mixing was off, until that makes up for the gradients. */
export const extra = method({
  title: 'EXTRA',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i) + s_i', 's_i+ = s_i + sum_j W_ij*(x_j - x_i)/2', MEAN],
});

/** Nodes take a gradient step, add what the last one was off by, and average with (I + W)/2. */
export const exactDiffusion = method({
  title: 'NIDS, exact diffusion',
  steps: ['z_i+ = x_i - eta*∇f_i(x_i)', 'y_i = z_i+ + x_i - z_i', 'x_i+ = (y_i + sum_j W_ij*y_j)/2', MEAN],
});

/** The same with W. */
export const dSquared = method({
  title: 'D2',
  steps: ['z_i+ = x_i - eta*∇f_i(x_i)', 'x_i+ = sum_j W_ij*(z_j+ + x_j - z_j)', MEAN],
});

/** Every node sends the compressed difference to what its neighbours already know of it, and moves by a share towards what it knows of them. */
const compressed = (from: string): string[] => [
  `z_i+ = z_i + C_i(${from} - z_i)`,
  `x_i+ = ${from} + gamma*sum_j W_ij*(z_j+ - z_i+)`,
  MEAN,
];

/** Nodes agree on their mean by compressed messages. */
export const chocoGossip = method({
  title: 'Gossip with compressed messages',
  steps: [UPDATES, 'z_i0 = 0', ...compressed('x_i')],
});

/** Every node steps along the gradient of its own function; then one round of gossip with compressed messages. */
export const chocoSgd = method({
  title: 'SGD with compressed gossip (CHOCO-SGD)',
  steps: ['y_i = x_i - eta*(∇f_i(x_i) + g_i(x_i) - ∇f(x_i))', ...compressed('y_i')],
});
