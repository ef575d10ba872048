/** Methods in which the nodes of a network communicate only with their neighbors. */

import { method } from '../../simulation/define/defineMethod.ts';

/** The iterate is the mean of the nodes. */
const MEAN = 'x+ = mean_i x_i+';
/** The initial vectors that gossip averages: each node takes one gradient step on its own function from x0. */
const LOCAL_START = 'x_i0 = x0 - eta*∇f_i(x0)';

/**
 * Gossip averaging with the mixing matrix W. One local gradient step gives the nodes different initial vectors.
 * Update: `x_i0 = x0 - eta*∇f_i(x0)`; `x_i+ = sum_j W_ij*x_j`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size of the initial step).
 *
 * @experimental
 * @see Xiao and Boyd (2004), "Fast linear iterations for distributed averaging".
 */
export const gossipAveraging = method<'eta'>({
  title: 'Gossip averaging',
  steps: [LOCAL_START, 'x_i+ = sum_j W_ij*x_j', MEAN],
});

/**
 * Gossip averaging with Chebyshev acceleration. One local gradient step gives the nodes different initial vectors.
 * Update: `x_i0 = x0 - eta*∇f_i(x0)`; `a0 = 1`; `c = (1 if k = 0 else 2)/rho*a`; `a+ = c - b`; `b+ = a`;
 * `x_i+ = c/a+*sum_j W_ij*x_j - b/a+*x_i-`; `x+ = mean_i x_i+`.
 * Parameters: `eta` (step size of the initial step), `rho` (positive upper bound on the mixing rate).
 *
 * @experimental
 * @see Scaman et al. (2017), arXiv:1702.08704.
 */
export const chebyshevGossip = method<'eta' | 'rho'>({
  title: 'Chebyshev-accelerated gossip',
  steps: [
    LOCAL_START,
    'a0 = 1',
    'c = (1 if k = 0 else 2)/rho*a',
    'a+ = c - b',
    'b+ = a',
    'x_i+ = c/a+*sum_j W_ij*x_j - b/a+*x_i-',
    MEAN,
  ],
});

/**
 * Decentralized gradient descent (DGD) with the mixing matrix W.
 * Update: `x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i)`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Nedić and Ozdaglar (2009), "Distributed subgradient methods for multi-agent optimization".
 */
export const decentralizedGradientDescent = method<'eta'>({
  title: 'Decentralized gradient descent',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i)', MEAN],
});

/**
 * Decentralized SGD (D-PSGD). Each node adds an independent sample of the gradient noise to its own gradient.
 * Update: `x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i; ξ_i)`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Lian et al. (2017), arXiv:1705.09056.
 */
export const decentralizedSgd = method<'eta'>({
  title: 'Decentralized SGD',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i; ξ_i)', MEAN],
});

/**
 * Gradient tracking (DIGing). Each node follows an estimate `y_i` of the mean gradient.
 * Update: `y_i0 = ∇f_i(x0)`; `x_i+ = sum_j W_ij*x_j - eta*y_i`; `y_i+ = sum_j W_ij*y_j + ∇f_i(x_i+) - ∇f_i(x_i)`;
 * `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Nedic, Olshevsky and Shi (2017), arXiv:1607.03218.
 */
export const gradientTracking = method<'eta'>({
  title: 'Gradient tracking (DIGing)',
  steps: ['y_i0 = ∇f_i(x0)', 'x_i+ = sum_j W_ij*x_j - eta*y_i', 'y_i+ = sum_j W_ij*y_j + ∇f_i(x_i+) - ∇f_i(x_i)', MEAN],
});

/**
 * EXTRA: decentralized gradient descent with a correction that accumulates the disagreement of the nodes.
 * Update: `x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i) + s_i`; `s_i+ = s_i + sum_j W_ij*(x_j - x_i)/2`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Shi et al. (2015), arXiv:1404.6264.
 */
export const extra = method<'eta'>({
  title: 'EXTRA',
  steps: ['x_i+ = sum_j W_ij*x_j - eta*∇f_i(x_i) + s_i', 's_i+ = s_i + sum_j W_ij*(x_j - x_i)/2', MEAN],
});

/**
 * Exact diffusion, also called NIDS. It mixes with `(I + W)/2`.
 * Update: `z_i+ = x_i - eta*∇f_i(x_i)`; `y_i = z_i+ + x_i - z_i`; `x_i+ = (y_i + sum_j W_ij*y_j)/2`;
 * `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Yuan et al. (2018), arXiv:1702.05122; Li, Shi and Yan (2019), arXiv:1704.07807.
 */
export const exactDiffusion = method<'eta'>({
  title: 'NIDS, exact diffusion',
  steps: ['z_i+ = x_i - eta*∇f_i(x_i)', 'y_i = z_i+ + x_i - z_i', 'x_i+ = (y_i + sum_j W_ij*y_j)/2', MEAN],
});

/**
 * D² with exact gradients: exact diffusion that mixes with W.
 * Update: `z_i+ = x_i - eta*∇f_i(x_i)`; `x_i+ = sum_j W_ij*(z_j+ + x_j - z_j)`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Tang et al. (2018), arXiv:1803.07068.
 */
export const dSquared = method<'eta'>({
  title: 'D2',
  steps: ['z_i+ = x_i - eta*∇f_i(x_i)', 'x_i+ = sum_j W_ij*(z_j+ + x_j - z_j)', MEAN],
});

/**
 * The lines of compressed gossip. z_i is the public copy of node i's vector `from`, and the node sends the compressed
 * difference between the two. It then moves toward its neighbors' public copies.
 */
const compressed = (from: string): string[] => [
  `z_i+ = z_i + C_i(${from} - z_i)`,
  `x_i+ = ${from} + gamma*sum_j W_ij*(z_j+ - z_i+)`,
  MEAN,
];

/**
 * CHOCO-Gossip: averaging with compressed messages. One local gradient step gives the nodes different initial vectors.
 * Update: `x_i0 = x0 - eta*∇f_i(x0)`; `z_i0 = 0`; `z_i+ = z_i + C_i(x_i - z_i)`;
 * `x_i+ = x_i + gamma*sum_j W_ij*(z_j+ - z_i+)`; `x+ = mean_i x_i+`.
 * Parameters: `eta` (step size of the initial step), `gamma` (consensus step size).
 *
 * @experimental
 * @see Koloskova, Stich and Jaggi (2019), arXiv:1902.00340.
 */
export const chocoGossip = method<'eta' | 'gamma'>({
  title: 'Gossip with compressed messages',
  steps: [LOCAL_START, 'z_i0 = 0', ...compressed('x_i')],
});

/**
 * A variant of CHOCO-SGD: a local stochastic gradient step, followed by one round of gossip with compressed messages.
 * The public copies `z_i` start at the initial point, whereas in the source they start at 0.
 * Update: `y_i = x_i - eta*∇f_i(x_i; ξ_i)`; `z_i+ = z_i + C_i(y_i - z_i)`;
 * `x_i+ = y_i + gamma*sum_j W_ij*(z_j+ - z_i+)`; `x+ = mean_i x_i+`.
 * Parameters: `eta` (step size), `gamma` (consensus step size).
 *
 * @experimental
 * @see Koloskova, Stich and Jaggi (2019), arXiv:1902.00340.
 */
export const warmStartChocoSgd = method<'eta' | 'gamma'>({
  title: 'CHOCO-SGD, public copies from the initial point',
  steps: ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', ...compressed('y_i')],
});

const DIFFUSION = ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x_i+ = sum_j W_ij*y_j'];

/**
 * Decentralized SGD in which the nodes average after their gradient steps (adapt-then-combine diffusion).
 * Update: `y_i = x_i - eta*∇f_i(x_i; ξ_i)`; `x_i+ = sum_j W_ij*y_j`; `x+ = mean_i x_i+`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Koloskova et al. (2020), arXiv:2003.10422.
 */
export const diffusionSgd = method<'eta'>({
  title: 'Decentralized SGD, mixing after the step',
  steps: [...DIFFUSION, MEAN],
});

/**
 * The method `diffusionSgd`, with one node as the iterate.
 * Update: `y_i = x_i - eta*∇f_i(x_i; ξ_i)`; `x_i+ = sum_j W_ij*y_j`; `x+ = sum_j (1 if j = min(r, n) else 0)*x_j+`.
 * Parameters: `eta` (step size), `r` (index of the node, from 1).
 *
 * @experimental
 * @see Richards and Rebeschini (2020), "Graph-dependent implicit regularisation for distributed stochastic subgradient
 *   descent".
 */
export const diffusionSgdAtNode = method<'eta' | 'r'>({
  title: 'Decentralized SGD, at one node',
  steps: [...DIFFUSION, 'x+ = sum_j (1 if j = min(r, n) else 0)*x_j+'],
});
