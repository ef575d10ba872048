/** Linear algebra in float64 for custom computations. */

import { EigenvalueDecomposition, inverse as inverted, LuDecomposition, Matrix } from 'ml-matrix';
import type { RealVector } from '../../../numerics/means.ts';
import { dot, type Rows, tabulate } from './vectors.ts';

const toMatrix = (A: Rows): Matrix => new Matrix(A as number[][]);

/**
 * Computes the Euclidean norm.
 *
 * @experimental
 * @example
 * norm([3, 4]); // 5
 */
export const norm = (x: RealVector): number => Math.sqrt(dot(x, x));

/**
 * Computes `A*x` for an m by n matrix and a vector of length n.
 *
 * @experimental
 * @example
 * apply([[1, 2]], [3, 4]); // [11]
 */
export const apply = (A: Rows, x: RealVector): number[] => A.map((row) => dot(row, x));

/**
 * Computes `A^T*y` for an m by n matrix and a vector of length m.
 *
 * @experimental
 * @example
 * applyTransposed([[1, 2]], [3]); // [3, 6]
 */
export function applyTransposed(A: Rows, y: RealVector): number[] {
  const out = A[0].map(() => 0);
  for (let i = 0; i < A.length; i++) for (let j = 0; j < out.length; j++) out[j] += A[i][j] * y[i];
  return out;
}

/**
 * Computes `A + a*B` for matrices of the same shape.
 *
 * @experimental
 * @example
 * plusRows([[1, 2]], 2, [[3, 4]]); // [[7, 10]]
 */
export const plusRows = (A: Rows, a: number, B: Rows): number[][] =>
  A.map((row, i) => row.map((entry, j) => entry + a * B[i][j]));

/** Builds the n by n identity matrix. @experimental */
export const identityMatrix = (n: number): number[][] => diagonal(tabulate(n, () => 1));

/** Builds the square matrix with the given diagonal. @experimental */
export const diagonal = (entries: RealVector): number[][] =>
  entries.map((entry, i) => entries.map((_, j) => (i === j ? entry : 0)));

/**
 * Computes the outer product `x*y^T`.
 *
 * @experimental
 * @example
 * outer([1, 2], [3]); // [[3], [6]]
 */
export const outer = (x: RealVector, y: RealVector): number[][] => x.map((xi) => y.map((yj) => xi * yj));

/**
 * Solves `A*x = b` for a square matrix by LU decomposition. All entries of x are NaN if A is singular.
 *
 * @experimental
 * @example
 * solve([[2, 0], [0, 4]], [2, 2]); // [1, 0.5]
 */
export function solve(A: Rows, b: RealVector): number[] {
  const parts = new LuDecomposition(toMatrix(A));
  return parts.isSingular() ? b.map(() => Number.NaN) : parts.solve(Matrix.columnVector(b as number[])).to1DArray();
}

/**
 * Inverts a nonsingular square matrix.
 *
 * @experimental
 * @example
 * inverse([[4]]); // [[0.25]]
 */
export const inverse = (A: Rows): number[][] => inverted(toMatrix(A)).to2DArray();

/**
 * Computes the eigenvalues of a symmetric matrix in ascending order, each with a unit eigenvector.
 *
 * @experimental
 * @example
 * eigenvectors([[2, 1], [1, 2]])[0].value; // 1
 */
export function eigenvectors(A: Rows): { value: number; vector: number[] }[] {
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(toMatrix(A), { assumeSymmetric: true });
  return realEigenvalues
    .map((value, j) => ({ value, vector: eigenvectorMatrix.getColumn(j) }))
    .toSorted((a, b) => a.value - b.value);
}

/**
 * Computes the eigenvalues of a symmetric matrix in ascending order.
 *
 * @experimental
 * @example
 * eigenvalues([[2, 1], [1, 2]]); // [1, 3]
 */
export const eigenvalues = (A: Rows): number[] => eigenvectors(A).map(({ value }) => value);

/**
 * Solves the Lyapunov equation `P = M*P*M^T + Q`. P is the stationary covariance of `z+ = M*z + noise`, if the noise
 * has the covariance Q and the spectral radius of M is below 1.
 *
 * @example
 * stationaryCovariance([[0.5]], [[3]]); // [[4]]
 */
export function stationaryCovariance(M: Rows, Q: Rows): number[][] {
  const n = M.length;
  const pairs = tabulate(n * n, (ij) => [Math.floor(ij / n), ij % n]);
  const rest = pairs.map(([i, j], ij) => pairs.map(([k, l], kl) => Number(ij === kl) - M[i][k] * M[j][l]));
  const entries = solve(rest, Q.flat());
  return tabulate(n, (i) => entries.slice(i * n, (i + 1) * n));
}
