/**
 * `boundlab/math`: vectors, matrices, graphs, small networks and distributions, for computations that are written as
 * code.
 *
 * @module
 */
export * from './model/library/computations/coupled.ts';
export * from './model/library/computations/flow.ts';
export * from './model/library/computations/graphs.ts';
export * from './model/library/computations/layers.ts';
export {
  apply,
  applyTransposed,
  diagonal,
  eigenvalues,
  eigenvectors,
  identityMatrix,
  inverse,
  norm,
  outer,
  plusRows,
  solve,
} from './model/library/computations/matrices.ts';
export * from './model/library/computations/normalMean.ts';
export * from './model/library/computations/outcomes.ts';
export {
  type Examples,
  flatten,
  networkGradient,
  runMethod,
  unflatten,
} from './model/library/computations/training.ts';
export {
  addScaled,
  dot,
  meanSquare,
  meanVector,
  polar,
  product,
  type Rows,
  rows,
  singularValues,
  tabulate,
  transpose,
} from './model/library/computations/vectors.ts';
export { binomial } from './numerics/binomial.ts';
export { chiSquare } from './numerics/chiSquare.ts';
export { kolmogorov } from './numerics/kolmogorov.ts';
export { mean, type RealVector, sum } from './numerics/means.ts';
export { normalCdf } from './numerics/normal.ts';
export { pow } from './numerics/pow.ts';
export { matrices } from './numerics/spaces/matrices.ts';
export { realEigenvalues } from './numerics/spectrum.ts';
