/** Methods that seek flat minima by averaging gradients around the iterate. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * Low-pass-filter SGD (LPF-SGD) with an isotropic Gaussian filter.
 * Update: `i = 1..M`; `u_i ~ normal`; `x+ = x - eta*mean_i g_i(x + s*u_i)`.
 * Parameters: `eta` (step size), `s` (width of the filter), `M` (gradients per iteration).
 *
 * @experimental
 * @see Bisla, Wang and Choromanska (2022), arXiv:2201.08025.
 */
export const lpfSgd = method<'eta' | 's' | 'M'>({
  title: 'Low-pass-filter SGD',
  steps: ['i = 1..M', 'u_i ~ normal', 'x+ = x - eta*mean_i g_i(x + s*u_i)'],
});

/**
 * SmoothOut: SGD with the gradient at a point that is uniform in a cube around the iterate.
 * Update: `u ~ uniform^d`; `x+ = x - eta*g(x + a*(2*u - 1))`.
 * Parameters: `eta` (step size), `a` (largest perturbation of a coordinate).
 *
 * @experimental
 * @see Wen et al. (2018), arXiv:1805.07898.
 */
export const smoothOut = method<'eta' | 'a'>({
  title: 'SmoothOut',
  steps: ['u ~ uniform^d', 'x+ = x - eta*g(x + a*(2*u - 1))'],
});

/**
 * Entropy-SGD: a step toward the moving average z of Langevin iterates y that are attracted to x.
 * Update: `y = x`; `z = x`;
 * `M times: u ~ normal, y = y - tau*(g(y) + gamma*(y - x)) + sqrt(tau)*eps*u, z = (1 - alpha)*z + alpha*y`;
 * `x+ = x - eta*gamma*(x - z)`.
 * Parameters: `eta` (step size), `gamma` (scope), `M` (Langevin steps), `tau` (their step size), `eps` (thermal
 * noise), `alpha` (weight of the newest Langevin iterate).
 *
 * @experimental
 * @see Chaudhari et al. (2017), arXiv:1611.01838.
 */
export const entropySgd = method<'eta' | 'gamma' | 'M' | 'tau' | 'eps' | 'alpha'>({
  title: 'Entropy-SGD',
  steps: [
    'y = x',
    'z = x',
    'M times: u ~ normal, y = y - tau*(g(y) + gamma*(y - x)) + sqrt(tau)*eps*u, z = (1 - alpha)*z + alpha*y',
    'x+ = x - eta*gamma*(x - z)',
  ],
});

/**
 * LPF-SGD with one gradient per iteration.
 * Update: `u ~ normal`; `x+ = x - eta*g(x + s*u)`.
 * Parameters: `eta` (step size), `s` (width of the filter).
 *
 * @experimental
 * @see Bisla, Wang and Choromanska (2022), arXiv:2201.08025.
 */
export const singleSampleLpfSgd = method<'eta' | 's'>({
  title: 'Low-pass-filter SGD with one sample',
  steps: ['u ~ normal', 'x+ = x - eta*g(x + s*u)'],
});
