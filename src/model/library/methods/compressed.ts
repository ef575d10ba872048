/** Methods that communicate compressed gradients. */

import { method } from '../../simulation/define/defineMethod.ts';

/**
 * SGD with compressed updates. The compression error e is added to the next update.
 * Update: `p = eta*g(x) + e`; `x+ = x - C(p)`; `e+ = p - C(p)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Stich, Cordonnier and Jaggi (2018), arXiv:1809.07599; Karimireddy et al. (2019), arXiv:1901.09847.
 */
export const errorFeedback = method<'eta'>({
  title: 'SGD with error feedback',
  steps: ['p = eta*g(x) + e', 'x+ = x - C(p)', 'e+ = p - C(p)'],
});

/**
 * Distributed gradient descent in which each worker compresses its gradient independently.
 * Update: `x+ = x - eta*mean_i C_i(∇f_i(x))`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Khirirat, Feyzmahdavian and Johansson (2018), arXiv:1806.06573.
 */
export const compressedGradientDescent = method<'eta'>({
  title: 'Distributed compressed gradient descent',
  steps: 'x+ = x - eta*mean_i C_i(∇f_i(x))',
});

/**
 * A variant of EF21. Each worker sends the compressed error of its gradient estimate, which starts at zero. So the
 * first iteration does not move: it computes the initial estimates of the source.
 * Update: `x+ = x - eta*mean_i v_i`; `v_i+ = v_i + C_i(∇f_i(x+) - v_i)`.
 * Parameter: `eta` (step size).
 *
 * @experimental
 * @see Richtarik, Sokolov and Fatkhullin (2021), arXiv:2106.05203.
 */
export const zeroStartEf21 = method<'eta'>({
  title: 'EF21, estimates from zero',
  steps: ['x+ = x - eta*mean_i v_i', 'v_i+ = v_i + C_i(∇f_i(x+) - v_i)'],
});

/**
 * DIANA. Each worker sends the compressed difference between its gradient and a learned shift, which starts at zero.
 * Update: `q_i = C_i(∇f_i(x) - v_i)`; `x+ = x - eta*mean_i (v_i + q_i)`; `v_i+ = v_i + alpha*q_i`.
 * Parameters: `eta` (step size), `alpha` (step size of the shifts).
 *
 * @experimental
 * @see Mishchenko et al. (2019), arXiv:1901.09269.
 */
export const diana = method<'eta' | 'alpha'>({
  title: 'DIANA',
  steps: ['q_i = C_i(∇f_i(x) - v_i)', 'x+ = x - eta*mean_i (v_i + q_i)', 'v_i+ = v_i + alpha*q_i'],
});
