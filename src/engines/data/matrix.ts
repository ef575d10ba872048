/** A data matrix, stored by rows in dense or compressed sparse form, and its products. */

import { plainKernels } from '../../numerics/kernels.js';

export interface DataMatrix {
  readonly rows: number;
  readonly columns: number;
  /** The stored entries, row after row. */
  readonly values: Float64Array;
  /**
   * If the matrix is sparse: row i has the entries from `starts[i]` to `starts[i + 1]`, with ascending column
   * `indices`.
   */
  readonly sparse?: { readonly starts: Int32Array; readonly indices: Int32Array };
}

/** Returns the inner product of row i with x. */
export function rowDot({ values, columns, sparse }: DataMatrix, i: number, x: Float64Array): number {
  if (!sparse) return plainKernels.dot(x, values, i * columns);
  const { starts, indices } = sparse;
  let sum = 0;
  for (let p = starts[i]; p < starts[i + 1]; p++) sum += values[p] * x[indices[p]];
  return sum;
}

/** Adds a multiple of row i to `out`. */
export function addRow(out: Float64Array, factor: number, { values, columns, sparse }: DataMatrix, i: number): void {
  if (!sparse) plainKernels.addScaled(out, factor, values, i * columns);
  else for (let p = sparse.starts[i]; p < sparse.starts[i + 1]; p++) out[sparse.indices[p]] += factor * values[p];
}

/** Visits the stored entries, row after row. */
export function forEachEntry(matrix: DataMatrix, visit: (value: number, i: number, j: number) => void): void {
  const { rows, columns, values, sparse } = matrix;
  for (let i = 0; i < rows; i++)
    if (sparse) for (let p = sparse.starts[i]; p < sparse.starts[i + 1]; p++) visit(values[p], i, sparse.indices[p]);
    else for (let j = 0; j < columns; j++) visit(values[i * columns + j], i, j);
}

/** Copies some rows. */
export function submatrix({ columns, values, sparse }: DataMatrix, rows: readonly number[]): DataMatrix {
  const start = (i: number): number => (sparse ? sparse.starts[i] : i * columns);
  const starts = new Int32Array(rows.length + 1);
  for (const [at, i] of rows.entries()) starts[at + 1] = starts[at] + start(i + 1) - start(i);
  const copied = new Float64Array(starts[rows.length]);
  const indices = new Int32Array(sparse ? copied.length : 0);
  for (const [at, i] of rows.entries()) {
    copied.set(values.subarray(start(i), start(i + 1)), starts[at]);
    if (sparse) indices.set(sparse.indices.subarray(start(i), start(i + 1)), starts[at]);
  }
  return { rows: rows.length, columns, values: copied, sparse: sparse && { starts, indices } };
}

/** Computes A' diag(weights) A v without forming the matrix. */
export function gramProduct(matrix: DataMatrix, weights: Float64Array, v: Float64Array): Float64Array {
  const out = new Float64Array(matrix.columns);
  for (let i = 0; i < matrix.rows; i++) addRow(out, weights[i] * rowDot(matrix, i, v), matrix, i);
  return out;
}

/** Computes the diagonal of A' diag(weights) A. */
export function gramDiagonal(matrix: DataMatrix, weights: Float64Array): Float64Array {
  const diagonal = new Float64Array(matrix.columns);
  forEachEntry(matrix, (value, i, j) => (diagonal[j] += weights[i] * value * value));
  return diagonal;
}

/** A symmetric matrix of inner products as computed in float64. */
export interface Gram {
  /** The lower triangle: row j has j + 1 entries. */
  readonly lower: readonly Float64Array[];
  /** The length of the inner products, which determines the rounding error. */
  readonly terms: number;
}

/** Forms A' diag(weights) A. */
export function columnGram({ rows, columns, values, sparse }: DataMatrix, weights: Float64Array): Gram {
  const lower = Array.from({ length: columns }, (_, j) => new Float64Array(j + 1));
  const addSparseRow = (i: number, { starts, indices }: NonNullable<typeof sparse>): void => {
    for (let p = starts[i]; p < starts[i + 1]; p++) {
      const row = lower[indices[p]];
      const factor = weights[i] * values[p];
      for (let q = starts[i]; q <= p; q++) row[indices[q]] += factor * values[q];
    }
  };
  for (let i = 0; i < rows; i++)
    if (sparse) addSparseRow(i, sparse);
    else
      for (let j = 0; j < columns; j++)
        plainKernels.addScaled(lower[j], weights[i] * values[i * columns + j], values, i * columns);
  return { lower, terms: rows };
}

/** Forms the weighted inner products of the rows. They have the same nonzero eigenvalues as {@link columnGram}. */
export function rowGram(matrix: DataMatrix, weights: Float64Array): Gram {
  const roots = weights.map(Math.sqrt);
  const row = new Float64Array(matrix.columns);
  const lower = Array.from({ length: matrix.rows }, (_, i) => {
    addRow(row.fill(0), roots[i], matrix, i);
    return Float64Array.from({ length: i + 1 }, (_, k) => roots[k] * rowDot(matrix, k, row));
  });
  return { lower, terms: matrix.columns };
}

export const norm = (x: Float64Array): number => Math.sqrt(plainKernels.dot(x, x));
