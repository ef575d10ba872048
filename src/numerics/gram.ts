/**
 * Gram matrices, and bounds on their eigenvalues that include rounding errors. Scenarios compute L and mu with these.
 */

import { hypotOf } from '../common/arrays.ts';
import { largestEigenvalue, smallestEigenvalue } from './spectrum.ts';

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
 * Returns an upper bound on the largest eigenvalue of `sum_i weights_i*a_i*a_i^T`, including rounding errors. This is L
 * for `ridges(square, rows, offsets, weights)`.
 *
 * @param rows - The n >= 1 vectors `a_i`, each of length d.
 * @param weights - The n weights, none negative. Default: ones.
 * @example
 * largestCurvature([[1, 0], [0, 2]]); // 4
 */
export function largestCurvature(rows: Rows, weights?: readonly number[]): number {
  const matrix = gram(rows, weights);
  return largestEigenvalue(matrix) + formationError(rows, matrix);
}

/**
 * Returns a lower bound on the smallest eigenvalue of the same matrix as in {@link largestCurvature}, which is mu for
 * least squares. It is not positive if the rows may be rank deficient.
 *
 * @example
 * smallestCurvature([[1, 0], [0, 2]]); // 1
 */
export function smallestCurvature(rows: Rows, weights?: readonly number[]): number {
  const matrix = gram(rows, weights);
  return smallestEigenvalue(matrix) - formationError(rows, matrix);
}

/**
 * Increases a positive upper bound by 32 units of relative rounding, which covers a short sum. Use it for a computed
 * constant such as L, because a counterexample is confirmed in high precision, where a constant that was rounded down
 * is false.
 *
 * @example
 * safelyAbove(0.1 + 0.7) >= 0.8; // true
 */
export function safelyAbove(x: number): number {
  return x * (1 + 32 * Number.EPSILON);
}

/**
 * Decreases a positive lower bound, such as mu, by the same relative amount as {@link safelyAbove}.
 *
 * @example
 * safelyBelow(0.1 + 0.2) <= 0.3; // true
 */
export function safelyBelow(x: number): number {
  return x * (1 - 32 * Number.EPSILON);
}

/**
 * Returns an upper bound on the Euclidean norm of x.
 *
 * @example
 * lengthOf([3, 4]) >= 5; // true
 */
export function lengthOf(x: readonly number[]): number {
  return safelyAbove(hypotOf(x));
}
