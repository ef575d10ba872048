/** Measures of stationarity, and other quantities made of gradients. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The gradient norm.
 * In a claim: `gradNorm` = `|∇f(x)|`, in units of `F/X`.
 */
export const gradientNorm = measure({ title: 'gradient norm', symbol: 'gradNorm', is: '|∇f(x)|' });

/**
 * The squared gradient norm.
 * In a claim: `gradSquared` = `|∇f(x)|^2`, in units of `F^2/X^2`.
 */
export const gradientNormSquared = measure({ title: 'squared gradient norm', symbol: 'gradSquared', is: '|∇f(x)|^2' });

/**
 * The average squared gradient norm, which is its expectation at a uniformly random iterate.
 * In a claim: `meanGradSquared` = `mean_{j<k} |∇f(x_j)|^2`, in units of `F^2/X^2`.
 */
export const averageGradientNormSquared = measure({
  title: 'average squared gradient norm of x_0 to x_(k-1)',
  symbol: 'meanGradSquared',
  is: 'mean_{j<k} |∇f(x_j)|^2',
});

/**
 * The smallest squared gradient norm, including the last iterate.
 * In a claim: `leastGradSquared` = `min_{j<=k} |∇f(x_j)|^2`, in units of `F^2/X^2`.
 */
export const leastGradientNormSquared = measure({
  title: 'least squared gradient norm of x_0 to x_k',
  symbol: 'leastGradSquared',
  is: 'min_{j<=k} |∇f(x_j)|^2',
});

/**
 * The average 1-norm of the gradient.
 * In a claim: `meanGradNorm1` = `mean_{j<k} |∇f(x_j)|_1`, in units of `F/X`.
 */
export const averageGradientNorm1 = measure({
  title: 'average sum of the partial derivatives',
  symbol: 'meanGradNorm1',
  is: 'mean_{j<k} |∇f(x_j)|_1',
});

/**
 * The gradient's norm that is dual to the problem's norm.
 * In a claim: `dualNorm` = `|∇f(x)|_*`, in units of `F/X`.
 */
export const dualNorm = measure({
  title: 'dual norm of the gradient',
  symbol: 'dualNorm',
  is: '|∇f(x)|_*',
});

/**
 * The average dual norm of the gradient; for the spectral norm, this is the nuclear norm.
 * In a claim: `meanDualNorm` = `mean_{j<k} |∇f(x_j)|_*`, in units of `F/X`.
 */
export const averageDualNorm = measure({
  title: 'average dual norm of the gradient',
  symbol: 'meanDualNorm',
  is: 'mean_{j<k} |∇f(x_j)|_*',
});

/**
 * The Newton decrement.
 * In a claim: `decrement` = `sqrt(<∇f(x), ∇²f(x)^-1*∇f(x)>)`, in units of `F^0.5`.
 */
export const newtonDecrement = measure({
  title: 'Newton decrement',
  symbol: 'decrement',
  is: 'sqrt(<∇f(x), ∇²f(x)^-1*∇f(x)>)',
  dimension: 'F^0.5',
});

/**
 * The squared norm of the operator's value.
 * In a claim: `valueSquared` = `|A(x)|^2`, in units of `F^2/X^2`.
 */
export const operatorNormSquared = measure({
  title: "squared norm of the operator's value",
  symbol: 'valueSquared',
  is: '|A(x)|^2',
});

/**
 * The smallest squared norm of the operator's values.
 * In a claim: `leastValueSquared` = `min_{j<=k} |A(x_j)|^2`, in units of `F^2/X^2`.
 */
export const leastOperatorNormSquared = measure({
  title: "least squared norm of the operator's values at x_0 to x_k",
  symbol: 'leastValueSquared',
  is: 'min_{j<=k} |A(x_j)|^2',
});

/**
 * The inner product of the gradient and the iterate.
 * In a claim: `radialGradient` = `<∇f(x), x>`, in units of `F`.
 */
export const gradientAlongWeights = measure({
  title: 'inner product of gradient and weights',
  symbol: 'radialGradient',
  is: '<∇f(x), x>',
  signed: true,
});

/**
 * The sum over the coordinates of the norms of their gradient histories, as in the regret of AdaGrad.
 * In a claim: `Q` = `|sqrt(sum_{j<k} ∇l_j(x_j)^2)|_1`, in units of `F/X`.
 */
export const gradientHistory = measure({
  title: 'summed lengths of the coordinates’ gradient histories',
  symbol: 'Q',
  is: '|sqrt(sum_{j<k} ∇l_j(x_j)^2)|_1',
  dimension: 'F/X',
});

/**
 * The norm of the gradient history, as in the regret of AdaGrad-Norm.
 * In a claim: `S` = `sqrt(sum_{j<k} |∇l_j(x_j)|^2)`, in units of `F/X`.
 */
export const totalGradientHistory = measure({
  title: 'length of the gradient history',
  symbol: 'S',
  is: 'sqrt(sum_{j<k} |∇l_j(x_j)|^2)',
});

/**
 * The sum of the square roots of an adaptive method's second moments v.
 * In a claim: `roots` = `|sqrt(v)|_1`, in units of `F/X`.
 */
export const secondMomentRoots = measure({
  title: 'summed roots of the second moments',
  symbol: 'roots',
  is: '|sqrt(v)|_1',
  dimension: 'F/X',
});

/**
 * The squared norm of the gradient d of the last iteration, which is 0 at k = 0.
 * In a claim: `stepGradSquared` = `|d-|^2`, in units of `F^2/X^2`.
 */
export const stepGradientSquared = measure({
  title: 'squared gradient norm of the last step',
  symbol: 'stepGradSquared',
  is: '|d-|^2',
  dimension: 'F^2/X^2',
});
