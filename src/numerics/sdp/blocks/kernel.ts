/** Recognizes the rational subspace on which all solutions of a semidefinite block vanish. */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { maxOf } from '../../../common/arrays.ts';
import { type Rational, ratio } from '../../exact/rational.ts';

/** A subspace in reduced echelon form: row i has a 1 in the column `pivots[i]`. */
export interface Kernel {
  readonly pivots: readonly number[];
  readonly rows: readonly (readonly Rational[])[];
}

/** Returns the eigenvalues in increasing order, each with its eigenvector. */
function eigenpairs(matrix: Float64Array, n: number): { value: number; vector: number[] }[] {
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(Matrix.from1DArray(n, n, [...matrix]), {
    assumeSymmetric: true,
  });
  return realEigenvalues
    .map((value, i) => ({ value, vector: eigenvectorMatrix.getColumn(i) }))
    .sort((a, b) => a.value - b.value);
}

/** Returns the first convergent of the continued fraction of x that is within the tolerance. */
function simplestFraction(x: number, tolerance: number): [number, number] {
  let p0 = 1;
  let q0 = 0;
  let p = Math.floor(x);
  let q = 1;
  let rest = x - Math.floor(x);
  while (Math.abs(p / q - x) > tolerance) {
    const integerPart = Math.floor(1 / rest);
    [p0, q0, p, q, rest] = [p, q, integerPart * p + p0, integerPart * q + q0, 1 / rest - integerPart];
  }
  return [p, q];
}

/**
 * Returns the reduced echelon form of some vectors, if its entries are so close to simple fractions that this cannot be
 * an accident.
 */
function rationalSpan(vectors: readonly (readonly number[])[]): Kernel | undefined {
  const rows = vectors.map((vector) => [...vector]);
  const pivots: number[] = [];
  for (const [i, row] of rows.entries()) {
    const sizes = row.map(Math.abs);
    const pivot = sizes.indexOf(maxOf(sizes));
    rows[i] = row.map((value) => value / row[pivot]);
    for (const other of rows) {
      const weight = other[pivot];
      if (other !== rows[i]) for (const [j, value] of rows[i].entries()) other[j] -= weight * value;
    }
    pivots.push(pivot);
  }
  for (const tolerance of [1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3]) {
    const guess = rows.map((row) => row.map((value) => simplestFraction(value, tolerance)));
    if (guess.flat().every(([, q]) => q * q * tolerance < 0.02))
      return { pivots, rows: guess.map((row) => row.map(([p, q]) => ratio(BigInt(p), BigInt(q)))) };
  }
  return undefined;
}

/** Reads the kernel from the directions in which the dual matrix is much larger than the primal one. */
export function rationalKernel(primal: Float64Array, dual: Float64Array, n: number): Kernel | undefined {
  const range = eigenpairs(dual, n).reverse();
  const along = (v: readonly number[]): number =>
    primal.reduce((sum, entry, i) => sum + entry * v[Math.floor(i / n)] * v[i % n], 0);
  const ratios = range.map(({ value, vector }) => value / Math.max(along(vector), 1e-300));
  const maxRank = ratios.filter((ratio) => ratio > 1e2).length;
  const minRank = ratios.filter((ratio) => ratio > 1e7).length;
  const nullSpace = maxRank > 0 ? eigenpairs(primal, n) : [];
  for (let rank = maxRank; rank >= Math.max(1, minRank); rank--) {
    const found =
      rationalSpan(range.slice(0, rank).map(({ vector }) => vector)) ??
      rationalSpan(nullSpace.slice(0, rank).map(({ vector }) => vector));
    if (found) return found;
  }
  return undefined;
}
