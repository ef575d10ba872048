/** The minimum-norm solution of a least-squares problem. */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { maxOf } from '../common/arrays.ts';
import { dot } from './dot.ts';

/**
 * Returns the x of smallest norm that minimizes |A x - b|. It uses the eigenvalues of the smaller of A A' and A' A,
 * because the singular value decomposition of ml-matrix may not terminate on rank-deficient matrices.
 *
 * @param A - An m by n matrix.
 * @param b - A vector of length m.
 */
export function leastNorm(A: Matrix, b: readonly number[]): number[] {
  const transposed = A.transpose();
  const right = Matrix.columnVector([...b]);
  const tolerance = A.rows * Number.EPSILON;
  if (A.rows > A.columns) return solveSemidefinite(transposed.mmul(A), transposed.mmul(right), tolerance).to1DArray();
  return transposed.mmul(solveSemidefinite(A.mmul(transposed), right, tolerance)).to1DArray();
}

/** Applies the pseudoinverse of S to a column. Eigenvalues up to `tolerance` times the largest count as 0. */
function solveSemidefinite(S: Matrix, right: Matrix, tolerance: number): Matrix {
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(S, { assumeSymmetric: true });
  const cutoff = tolerance * maxOf(realEigenvalues);
  const solution = Matrix.zeros(S.rows, 1);
  realEigenvalues.forEach((value, j) => {
    if (value <= cutoff) return;
    const direction = eigenvectorMatrix.getColumnVector(j);
    solution.add(direction.mul(dot(direction.to1DArray(), right.to1DArray()) / value));
  });
  return solution;
}
