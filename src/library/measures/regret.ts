import { measure } from '../../simulation/measure.js';

/** Loss of the first k rounds beyond that of the best fixed decision for them. */
export const regret = measure({
  title: 'regret',
  symbol: 'regret',
  is: 'sum_{j<k} l_j(x_j) - min_u sum_{j<k} l_j(u)',
  signed: true,
});

export const averageRegret = measure({
  title: 'average regret',
  symbol: 'avgRegret',
  is: 'mean_{j<k} l_j(x_j) - min_u mean_{j<k} l_j(u)',
  signed: true,
});

/** What is lost against x* if losses are linear, with the gradients d that the method went by. */
export const linearRegret = measure({
  title: 'regret against the minimizer on linear losses',
  symbol: 'linearRegret',
  is: 'sum_{j<k} <d_j, x_j - x*>',
  dimension: 'F',
  signed: true,
});

/** What the noise of these gradients has gained so far; of mean zero. */
export const noiseMartingale = measure({
  title: 'noise along the way to the minimizer',
  symbol: 'martingale',
  is: 'sum_{j<k} <d_j - ∇f(x_j), x* - x_j>',
  dimension: 'F',
  signed: true,
});
