import { measure } from '../../simulation/measure.js';

/** Where there is no h, it is 0; and so it is left out where the gap is printed. */
export const gap = measure({
  title: 'optimality gap',
  symbol: 'gap',
  is: 'f(x) + h(x) - f*',
});

export const averageIterateGap = measure({
  title: 'optimality gap of the average of x_0 to x_(k-1)',
  symbol: 'avgGap',
  is: 'f(mean_{j<k} x_j) + h(mean_{j<k} x_j) - f*',
});

export const averageGap = measure({
  title: 'average optimality gap of x_0 to x_(k-1)',
  symbol: 'meanGap',
  is: 'mean_{j<k} (f(x_j) + h(x_j) - f*)',
});

/** The best of the k points that were asked about. */
export const bestGap = measure({
  title: 'best optimality gap of x_0 to x_(k-1)',
  symbol: 'bestGap',
  is: 'min_{j<k} (f(x_j) + h(x_j) - f*)',
});

/** No less than f(x_k) - f*. */
export const frankWolfeGap = measure({
  title: 'Frank-Wolfe gap',
  symbol: 'fwGap',
  is: '<∇f(x), x - lmo(∇f(x))>',
});

/** b u'v in a bilinear game, for A the side of the player u. */
export const coupling = measure({
  title: 'product of the players',
  symbol: 'coupling',
  is: '<A(x), x - x*>',
  signed: true,
});
