/**
 * `boundlab/math`: vectors, matrices, graphs, small networks and distributions, for experiments that are written as code.
 *
 * @module
 */
export * from './library/experiments/coupled.js';
export * from './library/experiments/flow.js';
export * from './library/experiments/graphs.js';
export * from './library/experiments/layers.js';
export * from './library/experiments/matrices.js';
export * from './library/experiments/normalMean.js';
export * from './library/experiments/outcomes.js';
export * from './library/experiments/training.js';
export * from './library/experiments/vectors.js';
export { binomial } from './numerics/binomial.js';
export { chiSquare } from './numerics/chiSquare.js';
export { kolmogorov } from './numerics/kolmogorov.js';
export { normalCdf } from './numerics/normal.js';
export { pow } from './numerics/pow.js';
export { matrices } from './numerics/spaces/matrices.js';
export { realEigenvalues, spectralRadius, subdominantRadius } from './numerics/spectrum.js';
