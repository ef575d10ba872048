/** Measures of distance: to the minimizer, to the initial point, and between iterates. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The distance to the minimizer.
 * In a claim: `dist` = `|x - x*|`, in units of `X`.
 */
export const distance = measure({ title: 'distance to the minimizer', symbol: 'dist', is: '|x - x*|' });

/**
 * The squared distance to the minimizer.
 * In a claim: `distSquared` = `|x - x*|^2`, in units of `X^2`.
 */
export const distanceSquared = measure({
  title: 'squared distance to the minimizer',
  symbol: 'distSquared',
  is: '|x - x*|^2',
});

/**
 * The length of the last step, which is 0 at k = 0.
 * In a claim: `moved` = `|x - x-|`, in units of `X`.
 */
export const displacement = measure({ title: 'length of the last step', symbol: 'moved', is: '|x - x-|' });

/**
 * The squared length of the last step.
 * In a claim: `stepSquared` = `|x - x-|^2`, in units of `X^2`.
 */
export const stepSquared = measure({
  title: 'squared length of the last step',
  symbol: 'stepSquared',
  is: '|x - x-|^2',
});

/**
 * The signed component of the error along the initial error.
 * In a claim: `along` = `<x - x*, x0 - x*>/|x0 - x*|`, in units of `X`.
 */
export const alongStart = measure({
  title: 'component of the error along the start',
  symbol: 'along',
  is: '<x - x*, x0 - x*>/|x0 - x*|',
  signed: true,
});

/**
 * The squared norm of the iterate.
 * In a claim: `normSquared` = `|x|^2`, in units of `X^2`.
 */
export const weightNormSquared = measure({ title: 'squared norm of the weights', symbol: 'normSquared', is: '|x|^2' });

/**
 * The error in the norm of the Hessian; on a quadratic, half its square is the gap.
 * In a claim: `energy` = `sqrt(<x - x*, ∇²f(x)*(x - x*)>)`, in units of `F^0.5`.
 */
export const energyNorm = measure({
  title: 'energy norm of the error',
  symbol: 'energy',
  is: 'sqrt(<x - x*, ∇²f(x)*(x - x*)>)',
});

/**
 * The squared distance of an accelerated method's auxiliary point z to the minimizer.
 * In a claim: `anchorSquared` = `|z - x*|^2`, in units of `X^2`.
 */
export const anchorDistanceSquared = measure({
  title: 'squared distance of the anchor to the minimizer',
  symbol: 'anchorSquared',
  is: '|z - x*|^2',
});

/**
 * The norm of the accumulated compression error in error feedback.
 * In a claim: `memory` = `|e|`, in units of `X`.
 */
export const memory = measure({ title: 'length of what was held back', symbol: 'memory', is: '|e|', dimension: 'X' });

/**
 * The fixed-point residual.
 * In a claim: `residual` = `|x - T(x)|`, in units of `X`.
 */
export const fixedPointResidual = measure({ title: 'fixed-point residual', symbol: 'residual', is: '|x - T(x)|' });
