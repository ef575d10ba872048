/** Measures of suboptimality in function value. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The optimality gap, where h is 0 unless the problem is composite.
 * In a claim: `gap` = `f(x) + h(x) - f*`, in units of `F`.
 */
export const gap = measure({
  title: 'optimality gap',
  symbol: 'gap',
  is: 'f(x) + h(x) - f*',
});

/**
 * The optimality gap of the average iterate.
 * In a claim: `avgGap` = `f(mean_{j<k} x_j) + h(mean_{j<k} x_j) - f*`, in units of `F`.
 */
export const averageIterateGap = measure({
  title: 'optimality gap of the average of x_0 to x_(k-1)',
  symbol: 'avgGap',
  is: 'f(mean_{j<k} x_j) + h(mean_{j<k} x_j) - f*',
});

/**
 * The average optimality gap.
 * In a claim: `meanGap` = `mean_{j<k} (f(x_j) + h(x_j) - f*)`, in units of `F`.
 */
export const averageGap = measure({
  title: 'average optimality gap of x_0 to x_(k-1)',
  symbol: 'meanGap',
  is: 'mean_{j<k} (f(x_j) + h(x_j) - f*)',
});

/**
 * The smallest optimality gap before iteration k.
 * In a claim: `bestGap` = `min_{j<k} (f(x_j) + h(x_j) - f*)`, in units of `F`.
 */
export const bestGap = measure({
  title: 'best optimality gap of x_0 to x_(k-1)',
  symbol: 'bestGap',
  is: 'min_{j<k} (f(x_j) + h(x_j) - f*)',
});

/**
 * The Frank-Wolfe gap, an upper bound on the optimality gap of a convex function.
 * In a claim: `fwGap` = `<∇f(x), x - lmo(∇f(x))>`, in units of `F`.
 *
 * @see Jaggi (2013), "Revisiting Frank-Wolfe: projection-free sparse convex optimization".
 */
export const frankWolfeGap = measure({
  title: 'Frank-Wolfe gap',
  symbol: 'fwGap',
  is: '<∇f(x), x - lmo(∇f(x))>',
});

/**
 * The coupling term of a bilinear game, if A is the operator of the first player.
 * In a claim: `coupling` = `<A(x), x - x*>`, in units of `F`.
 */
export const coupling = measure({
  title: 'product of the players',
  symbol: 'coupling',
  is: '<A(x), x - x*>',
  signed: true,
});
