/** Vectors and matrices in float64 for custom computations. */

import { Matrix, SingularValueDecomposition } from 'ml-matrix';
import { dot } from '../../../numerics/dot.ts';
import type { RealVector } from '../../../numerics/means.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { polarFactor } from '../../../numerics/spaces/singularValues.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

/** A matrix in float64, as a list of rows. @experimental */
export type Rows = readonly RealVector[];

// These functions use loops, which are three times as fast as the methods of Array. Computations spend most of their
// time here.

/**
 * Builds the list `make(0)` to `make(count - 1)`.
 *
 * @experimental
 * @example
 * tabulate(3, (i) => i * i); // [0, 1, 4]
 */
export function tabulate<T>(count: number, make: (i: number) => T): T[] {
  const items: T[] = [];
  for (let i = 0; i < count; i++) items.push(make(i));
  return items;
}
export { dot };

/** Computes the mean of the squared entries of a vector. It is NaN for an empty one. @experimental */
export const meanSquare = (x: RealVector): number => dot(x, x) / x.length;

/**
 * Computes `x + a*y` for vectors of the same length, without modifying them.
 *
 * @experimental
 * @example
 * addScaled([1, 2], 2, [3, 4]); // [7, 10]
 */
export function addScaled(x: RealVector, a: number, y: RealVector): number[] {
  const out: number[] = [];
  for (let i = 0; i < x.length; i++) out.push(x[i] + a * y[i]);
  return out;
}

/**
 * Computes the mean of a nonempty list of vectors of the same length.
 *
 * @experimental
 * @example
 * meanVector([[1, 2], [3, 4]]); // [2, 3]
 */
export function meanVector(vectors: Rows): number[] {
  const total = vectors[0].map(() => 0);
  for (const x of vectors) for (let j = 0; j < total.length; j++) total[j] += x[j];
  return total.map((entry) => entry / vectors.length);
}

/**
 * Parses a matrix whose rows are separated by semicolons.
 *
 * @experimental
 * @example
 * rows('1 0; 0 2'); // [[1, 0], [0, 2]]
 */
export const rows = (text: string): number[][] => text.split(';').map((row) => row.trim().split(/\s+/).map(Number));

/** Transposes a matrix. @experimental */
export const transpose = (A: Rows): number[][] => A[0].map((_, j) => A.map((row) => row[j]));

/**
 * Multiplies an m by n matrix and an n by p matrix.
 *
 * @experimental
 * @example
 * product([[1, 2]], [[3], [4]]); // [[11]]
 */
export function product(A: Rows, B: Rows): number[][] {
  const columns = B[0].length;
  const sums = new Float64Array(B[0].length);
  return A.map((row) => {
    for (let k = 0; k < row.length; k++) {
      const a = row[k];
      const other = B[k];
      for (let j = 0; j < columns; j++) sums[j] += a * other[j];
    }
    const out: number[] = [];
    for (let j = 0; j < columns; j++) {
      out.push(sums[j]);
      sums[j] = 0;
    }
    return out;
  });
}

/**
 * Computes the singular values of a matrix in descending order. Values within rounding error of 0 become 0.
 *
 * @experimental
 * @example
 * singularValues([[3, 0], [0, -4]]); // [4, 3]
 */
export function singularValues(A: Rows): RealVector {
  const { diagonal } = new SingularValueDecomposition(new Matrix(A as number[][]), {
    computeLeftSingularVectors: false,
    computeRightSingularVectors: false,
    autoTranspose: true,
  });
  const rounding = A.length * A[0].length * Number.EPSILON * diagonal[0];
  return diagonal.map((value) => (value <= rounding ? 0 : value));
}

/**
 * Computes the polar factor `U*V^T` of `A = U*S*V^T` on the range of A. Among matrices of spectral norm 1, it has the
 * largest inner product with A.
 *
 * @experimental
 * @example
 * polar([[3, 4]]); // [[0.6, 0.8]]
 */
export const polar = (A: Rows): number[][] => polarFactor(FLOAT, A as unknown as Scalar[][]) as unknown as number[][];

/** Samplers of symmetric distributions with variance 1. */
export const unitVarianceDistributions = {
  signs: (random: Stream): number => random.sign(),
  uniform: (random: Stream): number => Math.sqrt(3) * (2 * random.uniform() - 1),
  normal: (random: Stream): number => random.normal(),
};
