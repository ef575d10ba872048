/** The Moore-Penrose inverse, by ml-matrix. Singular values below 1e-12 times the largest entry count as 0. */
import { Matrix, pseudoInverse as ofMatrix } from 'ml-matrix';

export function pseudoInverse(rows: readonly (readonly number[])[]): number[][] {
  const A = new Matrix(rows.map((row) => [...row]));
  return ofMatrix(A, 1e-12 * Matrix.abs(A).max()).to2DArray();
}
