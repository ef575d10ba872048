/**
 * Gram matrices, and bounds on their eigenvalues that include rounding errors. Scenarios compute L and mu with these.
 */

import { largestEigenvalue, smallestEigenvalue } from './spectrum.js';

type Rows = readonly (readonly number[])[];

/** Computes sum_i weights_i a_i a_i^T for the rows a_i. */
export function gram(rows: Rows, weights: readonly number[] = rows.map(() => 1)): number[][] {
  const dim = rows[0].length;
  return Array.from({ length: dim }, (_, j) =>
    Array.from({ length: dim }, (_, k) => rows.reduce((sum, row, i) => sum + weights[i] * row[j] * row[k], 0)),
  );
}

/** Returns the transpose of a matrix. */
export function transposed(rows: Rows): number[][] {
  return rows[0].map((_, j) => rows.map((row) => row[j]));
}

/** Bounds the change of the eigenvalues that is caused by rounding while the Gram matrix is formed. */
function formationError(rows: Rows, matrix: Rows): number {
  const trace = matrix.reduce((sum, row, i) => sum + row[i], 0);
  return 2 * (rows.length + 2) * rows[0].length * Number.EPSILON * trace;
}

/**
 * Returns an upper bound on the largest eigenvalue of the Gram matrix, which is L for least squares with these rows.
 */
export function largestCurvature(rows: Rows, weights?: readonly number[]): number {
  const matrix = gram(rows, weights);
  return largestEigenvalue(matrix) + formationError(rows, matrix);
}

/**
 * Returns a lower bound on the smallest eigenvalue of the Gram matrix. It is not positive if the rows may be rank
 * deficient.
 */
export function smallestCurvature(rows: Rows, weights?: readonly number[]): number {
  const matrix = gram(rows, weights);
  return smallestEigenvalue(matrix) - formationError(rows, matrix);
}

/** Increases a positive upper bound enough to cover the rounding errors of a short sum. `roundedUp` has an eighth of this margin. */
export function safelyAbove(x: number): number {
  return x * (1 + 32 * Number.EPSILON);
}

/** Decreases a positive lower bound in the same way. */
export function safelyBelow(x: number): number {
  return x * (1 - 32 * Number.EPSILON);
}

/** Returns an upper bound on the Euclidean norm of x. */
export function lengthOf(x: readonly number[]): number {
  return safelyAbove(Math.hypot(...x));
}
