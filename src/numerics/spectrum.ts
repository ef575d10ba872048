/** Eigenvalues of small float64 matrices, and the convergence rates of linear iterations. */

import { EigenvalueDecomposition } from 'ml-matrix';
import { maxOf } from '../common/arrays.ts';
import { dot } from './dot.ts';
import { pow } from './pow.ts';

type Rows = readonly (readonly number[])[];

const decompose = (matrix: Rows): EigenvalueDecomposition => new EigenvalueDecomposition(matrix.map((row) => [...row]));

/**
 * Computes the eigenvalues of a square matrix whose eigenvalues are all real, in ascending order.
 *
 * @experimental
 * @example
 * realEigenvalues([[3, 1], [0, 2]]); // [2, 3]
 */
export function realEigenvalues(matrix: Rows): number[] {
  return [...decompose(matrix).realEigenvalues].sort((a, b) => a - b);
}

/** An eigenvalue as re + im i. */
type Eigenvalue = readonly [re: number, im: number];

/**
 * Computes the eigenvalues block by block, because the QR iteration may not terminate on a matrix with repeated blocks.
 */
function eigenvaluesOf(matrix: Rows): Eigenvalue[] {
  return diagonalBlocks(matrix).flatMap((block) => {
    const { realEigenvalues: re, imaginaryEigenvalues: im } = decompose(block);
    return re.map((x, i) => [x, im[i]] as const);
  });
}

/**
 * Permutes a matrix into block triangular form, and returns the diagonal blocks, which together have its eigenvalues.
 * The blocks are the strongly connected components of the graph of nonzero entries.
 */
function diagonalBlocks(matrix: Rows): Rows[] {
  const remaining = new Set(matrix.keys());
  const reachable = (first: number, entry: (i: number, j: number) => number): Set<number> => {
    const visited = new Set([first]);
    for (const i of visited) for (const j of remaining) if (entry(i, j) !== 0) visited.add(j);
    return visited;
  };
  const blocks: Rows[] = [];
  for (const first of remaining) {
    const back = reachable(first, (i, j) => matrix[j][i]);
    const block = [...reachable(first, (i, j) => matrix[i][j])].filter((i) => back.has(i));
    for (const i of block) remaining.delete(i);
    blocks.push(block.map((i) => block.map((j) => matrix[i][j])));
  }
  return blocks;
}

/** Bounds the rounding error of an eigenvalue of a symmetric matrix, relative to the norm of the matrix. */
const relativeRounding = (order: number): number => 16 * order * Number.EPSILON;

/** Returns an upper bound on the largest eigenvalue of a symmetric matrix, with rounding errors included. */
export function largestEigenvalue(matrix: Rows): number {
  const values = realEigenvalues(matrix);
  if (values.length === 1) return values[0];
  const size = Math.max(Math.abs(values[0]), Math.abs(values.at(-1)!));
  return values.at(-1)! + relativeRounding(values.length) * size;
}

/** Returns a lower bound on the smallest eigenvalue of a symmetric matrix. */
export function smallestEigenvalue(matrix: Rows): number {
  return -largestEigenvalue(matrix.map((row) => row.map((x) => -x)));
}

/** The rate at which a linear iteration converges to a fixed point. */
export interface SlowestMode {
  readonly rate: number;
  /**
   * Estimates the rounding error of the rate by perturbing the matrix. It is about eps for a simple eigenvalue, and
   * about sqrt(eps) for a double one, as with the optimal momentum.
   */
  rounding(): number;
}

/**
 * Computes the largest modulus of an eigenvalue other than 1: the rate at which `x+ = matrix*x` approaches a fixed
 * point. The rank of `matrix - I` decides how many eigenvalues are 1, so a slow mode such as 1 - 1e-12 still counts.
 *
 * @example
 * slowestMode([[1, 0], [0, 0.5]]).rate; // 0.5
 */
export function slowestMode(matrix: Rows): SlowestMode {
  const blocks = diagonalBlocks(matrix).map(balance);
  const rates = blocks.map(radiusWithoutFixedPoints);
  const rate = Math.max(0, maxOf(rates));
  const rounding = (): number => {
    const perturbed = (blocks[rates.indexOf(rate)] ?? []).map((row, i) =>
      // The sine gives a deterministic perturbation without symmetry. Diagonal entries such as 1 - eta*L have the
      // rounding error of 1.
      row.map((x, j) => x + 2 * Number.EPSILON * Math.sin(1 + i * row.length + j) * (Math.abs(x) + Number(i === j))),
    );
    return Math.abs(radiusWithoutFixedPoints(perturbed) - rate) + Number.EPSILON;
  };
  return { rate, rounding };
}

/**
 * Computes the spectral radius after deflating the eigenvalue 1: first its eigenvectors, then its generalized
 * eigenvectors.
 */
function radiusWithoutFixedPoints(matrix: Rows): number {
  let change: Rows = matrix.map((row, i) => row.map((x, j) => x - Number(i === j)));
  if (!change.every((row) => row.every(Number.isFinite))) return Number.NaN;
  const rounding = relativeRounding(matrix.length) * Math.max(1, maxOf(matrix.map((row) => Math.sqrt(dot(row, row)))));
  for (let basis = rowBasis(change, rounding); basis.length < change.length; basis = rowBasis(change, rounding)) {
    const images = basis.map((q) => change.map((row) => dot(row, q)));
    change = basis.map((q) => images.map((image) => dot(q, image)));
  }
  return Math.max(0, maxOf(eigenvaluesOf(change).map(([re, im]) => Math.hypot(1 + re, im))));
}

/**
 * Returns an orthonormal basis of the row space, by Gram-Schmidt with pivoting. Residuals below `tolerance` count as
 * zero.
 */
function rowBasis(matrix: Rows, tolerance: number): number[][] {
  const rows = matrix.map((row) => [...row]);
  const basis: number[][] = [];
  const projectOut = (row: number[], q: readonly number[]): void => {
    const along = dot(row, q);
    for (let j = 0; j < row.length; j++) row[j] -= along * q[j];
  };
  while (rows.length > 0) {
    const squares = rows.map((row) => dot(row, row));
    const [longest] = rows.splice(squares.indexOf(maxOf(squares)), 1);
    // A second projection restores orthogonality for a row that was nearly dependent.
    for (const q of basis) projectOut(longest, q);
    const length = Math.sqrt(dot(longest, longest));
    if (length <= tolerance) break;
    basis.push(longest.map((x) => x / length));
    for (const row of rows) projectOut(row, basis.at(-1)!);
  }
  return basis;
}

/**
 * Applies a diagonal similarity that gives each row the size of its column (Osborne, 1960). This removes the effect of
 * units.
 */
function balance(matrix: Rows): Rows {
  const rows = matrix.map((row) => [...row]);
  for (let isChanged = true; isChanged;) {
    isChanged = false;
    for (const [i, current] of rows.entries()) {
      let row = 0;
      let column = 0;
      for (let j = 0; j < current.length; j++) {
        if (j === i) continue;
        row += Math.abs(current[j]);
        column += Math.abs(rows[j][i]);
      }
      // Scaling by a power of 2 is exact.
      const factor = pow(2, Math.trunc(Math.log2(row / column) / 2));
      if (factor === 1 || !(factor > 0 && Number.isFinite(factor))) continue;
      isChanged = true;
      for (const [j, other] of rows.entries()) {
        other[i] *= factor;
        current[j] /= factor;
      }
    }
  }
  return rows;
}
