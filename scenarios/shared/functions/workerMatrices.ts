/** Computes the constants of distributed problems in which each worker has a quadratic. */

import { maxOf, minOf } from '../../../src/common/arrays.ts';
import { largestEigenvalue, smallestEigenvalue } from '../../../src/numerics/spectrum.ts';

type Matrix = readonly (readonly number[])[];

/** Builds `diag(spectrum) + tilt*tilt^T`. Two such matrices rarely commute. */
export function tiltedMatrix(spectrum: readonly number[], tilt: readonly number[]): number[][] {
  return spectrum.map((lambda, i) => tilt.map((tj, j) => (i === j ? lambda : 0) + tilt[i] * tj));
}

/** Returns the mean of matrices in float64. */
function meanMatrix(all: readonly Matrix[]): number[][] {
  return all[0].map((row, i) => row.map((_, j) => all.reduce((sum, matrix) => sum + matrix[i][j] / all.length, 0)));
}

/** Returns the smallest constant Lt with mean_m ||A_m v||^2 <= Lt^2 ||v||^2 for all v, rounded up. */
function meanSquareSmoothness(all: readonly Matrix[]): number {
  const squares = all.map((matrix) =>
    matrix.map((row) => matrix.map((other) => row.reduce((sum, a, k) => sum + a * other[k], 0))),
  );
  return Math.sqrt(largestEigenvalue(meanMatrix(squares))) * (1 + 4 * Number.EPSILON);
}

// The mean of several matrices has a rounding error even in dimension 1, where the eigenvalue routine adds no margin.
const safetyFactor = (all: readonly Matrix[]): number => (all.length > 1 ? 1 + 16 * Number.EPSILON : 1);

/** Returns the smoothness constants of the quadratics with these Hessians and of their mean, rounded up. */
export function smoothness(all: readonly Matrix[]) {
  return {
    Li: maxOf(all.map(largestEigenvalue)),
    L: largestEigenvalue(meanMatrix(all)) * safetyFactor(all),
    Lt: meanSquareSmoothness(all) * safetyFactor(all),
  };
}

/** Returns the largest distance of these Hessians from their mean, rounded up. */
export function similarity(all: readonly Matrix[]) {
  const mean = meanMatrix(all);
  const deviations = all.map((matrix) => matrix.map((row, i) => row.map((a, j) => a - mean[i][j])));
  return { delta: meanSquareSmoothness(deviations) + 64 * Number.EPSILON * meanSquareSmoothness(all) };
}

/** Returns the strong convexity constants of the quadratics with these Hessians and of their mean, rounded down. */
export function convexity(all: readonly Matrix[]) {
  return {
    mui: minOf(all.map(smallestEigenvalue)),
    mu: smallestEigenvalue(meanMatrix(all)) / safetyFactor(all),
  };
}

/** Vectors are rounded to multiples of this, so that they can be balanced without rounding. */
const GRAIN = 2 ** -30;

/** Replaces the last vector so that the vectors sum to exactly 0. */
export function balanced(vectors: readonly (readonly number[])[]): number[][] {
  const rounded = vectors.slice(0, -1).map((vector) => vector.map((x) => Math.round(x / GRAIN) * GRAIN));
  const last = vectors[0].map((_, i) => -rounded.reduce((sum, vector) => sum + vector[i], 0));
  return [...rounded, last];
}
