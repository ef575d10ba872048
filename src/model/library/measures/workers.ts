/** Measures of the state of distributed and variance-reduced methods, such as the consensus error. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The distance of the nodes from consensus.
 * In a claim: `consensus` = `sqrt(sum_i |x_i - mean_j x_j|^2)`, in units of `X`.
 */
export const consensusDistance = measure({
  title: 'consensus distance',
  symbol: 'consensus',
  is: 'sqrt(sum_i |x_i - mean_j x_j|^2)',
});

/**
 * The mean squared distance of the workers from their mean.
 * In a claim: `dispersion` = `mean_i |x_i - mean_j x_j|^2`, in units of `X^2`.
 */
export const dispersion = measure({
  title: 'mean squared distance of the workers from their mean',
  symbol: 'dispersion',
  is: 'mean_i |x_i - mean_j x_j|^2',
});

/**
 * The squared norm of the mean of the nodes' gradients, each at its own model.
 * In a claim: `nodeGradSquared` = `|mean_i ∇f_i(x_i)|^2`, in units of `F^2/X^2`.
 */
export const nodeGradientSquared = measure({
  title: 'squared length of the mean gradient of the nodes',
  symbol: 'nodeGradSquared',
  is: '|mean_i ∇f_i(x_i)|^2',
});

/**
 * The potential of CHOCO-Gossip: the consensus error plus the error of the public copies.
 * In a claim: `unknown` = `sum_i |x_i - mean_j x_j|^2 + sum_i |x_i - z_i|^2`, in units of `X^2`.
 */
export const chocoError = measure({
  title: 'squared distances of the nodes from their mean, and from what others know of them',
  symbol: 'unknown',
  is: 'sum_i |x_i - mean_j x_j|^2 + sum_i |x_i - z_i|^2',
});

/**
 * The mean squared error of the workers' gradient estimates.
 * In a claim: `estimateError` = `mean_i |v_i - ∇f_i(x)|^2`, in units of `F^2/X^2`.
 */
export const estimateError = measure({
  title: "mean squared error of the workers' gradient estimates",
  symbol: 'estimateError',
  is: 'mean_i |v_i - ∇f_i(x)|^2',
  dimension: 'F^2/X^2',
});

/**
 * The mean squared distance of the workers' shifts from their gradients at the minimizer.
 * In a claim: `shiftError` = `mean_i |v_i - ∇f_i(x*)|^2`, in units of `F^2/X^2`.
 */
export const shiftError = measure({
  title: "mean squared distance of the workers' estimates from their gradients at the minimizer",
  symbol: 'shiftError',
  is: 'mean_i |v_i - ∇f_i(x*)|^2',
  dimension: 'F^2/X^2',
});

/**
 * The gradient variance at the reference point w of a variance-reduced method.
 * In a claim: `referenceSpread` = `mean_i |∇f_i(w) - ∇f_i(x*)|^2`, in units of `F^2/X^2`.
 */
export const referenceSpread = measure({
  title: 'spread of the gradients at the reference',
  symbol: 'referenceSpread',
  is: 'mean_i |∇f_i(w) - ∇f_i(x*)|^2',
});

/**
 * The Lyapunov function of ProxSkip.
 * In a claim: `Psi` = `sum_i |x_i - x*|^2 + (eta*m)^2*sum_i |v_i - ∇f_i(x*)|^2`, in units of `X^2`.
 */
export const proxSkipPotential = measure({
  title: 'squared distances of the workers and of their shifts from where they end',
  symbol: 'Psi',
  is: 'sum_i |x_i - x*|^2 + (eta*m)^2*sum_i |v_i - ∇f_i(x*)|^2',
  dimension: 'X^2',
});

/**
 * The Lyapunov function of SAGA, with the points at which the table's gradients were computed.
 * In a claim: `V` = `mean_i (f_i(z_i) - f_i(x*) - <∇f_i(x*), z_i - x*>) + c*|x - x*|^2`, in units of `F`.
 */
export const sagaPotential = measure({
  title: "SAGA's potential",
  symbol: 'V',
  is: 'mean_i (f_i(z_i) - f_i(x*) - <∇f_i(x*), z_i - x*>) + c*|x - x*|^2',
  dimension: 'F',
});

/**
 * The number of communication rounds so far.
 * In a claim: `rounds` = `r`.
 */
export const rounds = measure({
  title: 'rounds of communication so far',
  symbol: 'rounds',
  is: 'r',
  dimension: '1',
});
