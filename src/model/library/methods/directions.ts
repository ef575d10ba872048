/** Methods that use only the direction of the gradient, such as normalized and sign descent. */

import { method } from '../../simulation/define/defineMethod.ts';

/** By default there is no momentum and no weight decay. The decay lambda has the unit of an inverse distance. */
const where = { beta: '0', lambda: '0' };
/** The moving average of the gradients, which starts as the first gradient. */
const AVERAGE = 'm+ = g(x) if k = 0 else beta*m + (1 - beta)*g(x)';

/**
 * Normalized SGD with optional momentum. It does not move along a zero average.
 * Update: `m+ = g(x) if k = 0 else beta*m + (1 - beta)*g(x)`; `x+ = (1 - eta*lambda)*x - eta*m+/|m+|`.
 * Parameters: `beta` (momentum; default `0`), `eta` (step length), `lambda` (weight decay; default `0`).
 *
 * @experimental
 * @see Cutkosky and Mehta (2020), arXiv:2002.03305.
 */
export const normalizedGradientDescent = method<'beta' | 'eta' | 'lambda'>({
  title: 'Normalized gradient descent',
  steps: [AVERAGE, 'x+ = (1 - eta*lambda)*x - eta*m+/|m+|'],
  where,
});

/**
 * Sign descent: signSGD, or Signum if it has momentum. The sign of 0 is 0.
 * Update: `m+ = beta*m + (1 - beta)*g(x)`; `x+ = (1 - eta*lambda)*x - eta*sign(m+)`.
 * Parameters: `beta` (momentum; default `0`), `eta` (step length in each coordinate), `lambda` (weight decay; default
 * `0`).
 *
 * @experimental
 * @see Bernstein et al. (2018), arXiv:1802.04434.
 */
export const signDescent = method<'beta' | 'eta' | 'lambda'>({
  title: 'Sign descent',
  steps: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = (1 - eta*lambda)*x - eta*sign(m+)'],
  where,
});

/**
 * signSGD with mini-batches.
 * Update: `j = 1..b`; `x+ = x - eta*sign(mean_j g_j(x))`.
 * Parameters: `b` (batch size), `eta` (step length in each coordinate).
 *
 * @experimental
 * @see Bernstein et al. (2018), arXiv:1802.04434.
 */
export const signSgd = method<'b' | 'eta'>({
  title: 'signSGD',
  steps: ['j = 1..b', 'x+ = x - eta*sign(mean_j g_j(x))'],
});

/**
 * Distributed signSGD with a majority vote. A coordinate with a tie does not move.
 * Update: `i = 1..M`; `x+ = x - eta*sign(sum_i sign(g_i(x)))`.
 * Parameters: `M` (number of workers), `eta` (step length in each coordinate).
 *
 * @experimental
 * @see Bernstein et al. (2019), arXiv:1810.05291.
 */
export const majorityVote = method<'M' | 'eta'>({
  title: 'signSGD with majority vote',
  steps: ['i = 1..M', 'x+ = x - eta*sign(sum_i sign(g_i(x)))'],
});

/**
 * Normalized steepest descent in the problem's norm, with optional momentum. The spectral norm gives Muon, and the
 * maximum norm gives sign descent.
 * Update: `m+ = g(x) if k = 0 else beta*m + (1 - beta)*g(x)`; `x+ = (1 - eta*lambda)*x + eta*steepest(m+)`.
 * Parameters: `beta` (momentum; default `0`), `eta` (step length in that norm), `lambda` (weight decay; default `0`).
 *
 * @experimental
 * @see Bernstein and Newhouse (2024), arXiv:2409.20325.
 */
export const steepestDirection = method<'beta' | 'eta' | 'lambda'>({
  title: 'Steepest descent in a norm',
  steps: [AVERAGE, 'x+ = (1 - eta*lambda)*x + eta*steepest(m+)'],
  where,
});

/**
 * Lion: a step against the signs of an interpolation between the momentum and the gradient. The momentum starts at 0.
 * Update: `d = g(x)`; `x+ = (1 - eta*lambda)*x - eta*sign(beta1*m + (1 - beta1)*d)`; `m+ = beta2*m + (1 - beta2)*d`.
 * Parameters: `eta` (step length), `lambda` (weight decay; default `0`), `beta1` (momentum of the update), `beta2`
 * (momentum of the stored average).
 *
 * @experimental
 * @see Chen and others (2023), arXiv:2302.06675.
 */
export const lion = method<'eta' | 'lambda' | 'beta1' | 'beta2'>({
  title: 'Lion',
  steps: ['d = g(x)', 'x+ = (1 - eta*lambda)*x - eta*sign(beta1*m + (1 - beta1)*d)', 'm+ = beta2*m + (1 - beta2)*d'],
  where: { lambda: '0' },
});

/**
 * A variant of Lion in the problem's norm, whose momentum starts at the first gradient. The maximum norm gives the sign
 * update.
 * Update: `d = g(x)`; `q = d if k = 0 else m`; `x+ = (1 - eta*lambda)*x + eta*steepest(beta1*q + (1 - beta1)*d)`;
 * `m+ = beta2*q + (1 - beta2)*d`.
 * Parameters: `eta` (step length), `lambda` (weight decay; default `0`), `beta1` (momentum of the update), `beta2`
 * (momentum of the stored average).
 *
 * @experimental
 * @see Chen and others (2023), arXiv:2302.06675.
 */
export const warmStartLion = method<'eta' | 'lambda' | 'beta1' | 'beta2'>({
  title: 'Lion in any norm, momentum from the first gradient',
  steps: [
    'd = g(x)',
    'q = d if k = 0 else m',
    'x+ = (1 - eta*lambda)*x + eta*steepest(beta1*q + (1 - beta1)*d)',
    'm+ = beta2*q + (1 - beta2)*d',
  ],
  where: { lambda: '0' },
});
