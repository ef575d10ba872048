/** Measures of regret in online learning. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The regret of the first k rounds against the best fixed decision.
 * In a claim: `regret` = `sum_{j<k} l_j(x_j) - min_u sum_{j<k} l_j(u)`, in units of `F`.
 */
export const regret = measure({
  title: 'regret',
  symbol: 'regret',
  is: 'sum_{j<k} l_j(x_j) - min_u sum_{j<k} l_j(u)',
  signed: true,
});

/**
 * The average regret.
 * In a claim: `avgRegret` = `mean_{j<k} l_j(x_j) - min_u mean_{j<k} l_j(u)`, in units of `F`.
 */
export const averageRegret = measure({
  title: 'average regret',
  symbol: 'avgRegret',
  is: 'mean_{j<k} l_j(x_j) - min_u mean_{j<k} l_j(u)',
  signed: true,
});

/**
 * The regret against the minimizer on the linear losses given by the method's gradients d.
 * In a claim: `linearRegret` = `sum_{j<k} <d_j, x_j - x*>`, in units of `F`.
 */
export const linearRegret = measure({
  title: 'regret against the minimizer on linear losses',
  symbol: 'linearRegret',
  is: 'sum_{j<k} <d_j, x_j - x*>',
  dimension: 'F',
  signed: true,
});

/**
 * The martingale of the noise in the method's gradients d.
 * In a claim: `martingale` = `sum_{j<k} <d_j - ∇f(x_j), x* - x_j>`, in units of `F`.
 */
export const noiseMartingale = measure({
  title: 'noise along the way to the minimizer',
  symbol: 'martingale',
  is: 'sum_{j<k} <d_j - ∇f(x_j), x* - x_j>',
  dimension: 'F',
  signed: true,
});
