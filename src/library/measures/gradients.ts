import { measure } from '../../simulation/measure.js';

export const gradientNorm = measure({ title: 'gradient norm', symbol: 'gradNorm', is: '|∇f(x)|' });

/** Its expectation is exact where moments are. */
export const gradientNormSquared = measure({ title: 'squared gradient norm', symbol: 'gradSquared', is: '|∇f(x)|^2' });

/** Its value at a uniformly random iterate. */
export const averageGradientNormSquared = measure({
  title: 'average squared gradient norm of x_0 to x_(k-1)',
  symbol: 'meanGradSquared',
  is: 'mean_{j<k} |∇f(x_j)|^2',
});

/** k + 1 gradients, that of the last iterate included. */
export const leastGradientNormSquared = measure({
  title: 'least squared gradient norm of x_0 to x_k',
  symbol: 'leastGradSquared',
  is: 'min_{j<=k} |∇f(x_j)|^2',
});

export const averageGradientNorm1 = measure({
  title: 'average sum of the partial derivatives',
  symbol: 'meanGradNorm1',
  is: 'mean_{j<k} |∇f(x_j)|_1',
});

/** For the norm in which steps are measured. */
export const dualNorm = measure({
  title: 'dual norm of the gradient',
  symbol: 'dualNorm',
  is: '|∇f(x)|_*',
});

/** The mean sum of the singular values, for the spectral norm of matrices. */
export const averageDualNorm = measure({
  title: 'average dual norm of the gradient',
  symbol: 'meanDualNorm',
  is: 'mean_{j<k} |∇f(x_j)|_*',
});

/** The length of the Newton step, measured by the Hessian. */
export const newtonDecrement = measure({
  title: 'Newton decrement',
  symbol: 'decrement',
  is: 'sqrt(<∇f(x), ∇²f(x)^-1*∇f(x)>)',
  dimension: 'F^0.5',
});

export const operatorNormSquared = measure({
  title: "squared norm of the operator's value",
  symbol: 'valueSquared',
  is: '|A(x)|^2',
});

export const leastOperatorNormSquared = measure({
  title: "least squared norm of the operator's values at x_0 to x_k",
  symbol: 'leastValueSquared',
  is: 'min_{j<=k} |A(x_j)|^2',
});

export const gradientAlongWeights = measure({
  title: 'inner product of gradient and weights',
  symbol: 'radialGradient',
  is: '<∇f(x), x>',
  signed: true,
});

/** The lengths of each coordinate's history of loss gradients, summed. */
export const gradientHistory = measure({
  title: 'summed lengths of the coordinates’ gradient histories',
  symbol: 'Q',
  is: '|sqrt(sum_{j<k} ∇l_j(x_j)^2)|_1',
  dimension: 'F/X',
});

export const totalGradientHistory = measure({
  title: 'length of the gradient history',
  symbol: 'S',
  is: 'sqrt(sum_{j<k} |∇l_j(x_j)|^2)',
});

/** With the second moments v of an adaptive method. */
export const secondMomentRoots = measure({
  title: 'summed roots of the second moments',
  symbol: 'roots',
  is: '|sqrt(v)|_1',
  dimension: 'F/X',
});

/** The gradient d of the last step; 0 before the first. */
export const stepGradientSquared = measure({
  title: 'squared gradient norm of the last step',
  symbol: 'stepGradSquared',
  is: '|d-|^2',
  dimension: 'F^2/X^2',
});
