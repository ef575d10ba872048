import { measure } from '../../simulation/measure.js';

/** Of the nodes' vectors from their mean, as one long vector. */
export const consensusDistance = measure({
  title: 'consensus distance',
  symbol: 'consensus',
  is: 'sqrt(sum_i |x_i - mean_j x_j|^2)',
});

export const dispersion = measure({
  title: 'mean squared distance of the workers from their mean',
  symbol: 'dispersion',
  is: 'mean_i |x_i - mean_j x_j|^2',
});

/** Each node's gradient at its own model. */
export const nodeGradientSquared = measure({
  title: 'squared length of the mean gradient of the nodes',
  symbol: 'nodeGradSquared',
  is: '|mean_i ∇f_i(x_i)|^2',
});

/** How far the nodes are apart, and from what is known of them. */
export const chocoError = measure({
  title: 'squared distances of the nodes from their mean, and from what others know of them',
  symbol: 'unknown',
  is: 'sum_i |x_i - mean_j x_j|^2 + sum_i |x_i - z_i|^2',
});

/** What the workers' estimates v_i of their gradients are off by. */
export const estimateError = measure({
  title: "mean squared error of the workers' gradient estimates",
  symbol: 'estimateError',
  is: 'mean_i |v_i - ∇f_i(x)|^2',
  dimension: 'F^2/X^2',
});

/** The same against the gradients at x*, which estimates have to learn. */
export const shiftError = measure({
  title: "mean squared distance of the workers' estimates from their gradients at the minimizer",
  symbol: 'shiftError',
  is: 'mean_i |v_i - ∇f_i(x*)|^2',
  dimension: 'F^2/X^2',
});

/** For the reference w of a variance-reduced method. */
export const referenceSpread = measure({
  title: 'spread of the gradients at the reference',
  symbol: 'referenceSpread',
  is: 'mean_i |∇f_i(w) - ∇f_i(x*)|^2',
});
export const proxSkipPotential = measure({
  title: 'squared distances of the workers and of their shifts from where they end',
  symbol: 'Psi',
  is: 'sum_i |x_i - x*|^2 + (eta*m)^2*sum_i |v_i - ∇f_i(x*)|^2',
  dimension: 'X^2',
});

/** With the points z_i at which the entries of the table were computed. */
export const sagaPotential = measure({
  title: "SAGA's potential",
  symbol: 'V',
  is: 'mean_i (f_i(z_i) - f_i(x*) - <∇f_i(x*), z_i - x*>) + c*|x - x*|^2',
  dimension: 'F',
});

/** How often the workers have exchanged vectors. */
export const rounds = measure({
  title: 'rounds of communication so far',
  symbol: 'rounds',
  is: 'r',
  dimension: '1',
});
