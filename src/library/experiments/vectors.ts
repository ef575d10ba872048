import { Matrix, SingularValueDecomposition } from 'ml-matrix';
import { dot } from '../../numerics/dot.js';
import type { Stream } from '../../numerics/random.js';
import { floatField as FLOAT } from '../../numerics/spaces/float64.js';
import { polarFactor } from '../../numerics/spaces/singularValues.js';
import type { Scalar } from '../../numerics/spaces/space.js';

/** Plain vectors and matrices for experiments: lists of numbers, lists of rows. */
export type RealVector = readonly number[];
export type Rows = readonly RealVector[];

// Experiments spend their time here: loops take a third of the time of the array's own functions.

export function tabulate<T>(count: number, make: (i: number) => T): T[] {
  const made: T[] = [];
  for (let i = 0; i < count; i++) made.push(make(i));
  return made;
}
export function sum(x: RealVector): number {
  let total = 0;
  for (let i = 0; i < x.length; i++) total += x[i];
  return total;
}
export const mean = (x: RealVector): number => sum(x) / x.length;
export { dot };
export const meanSquare = (x: RealVector): number => dot(x, x) / x.length;
export function addScaled(x: RealVector, a: number, y: RealVector): number[] {
  const out: number[] = [];
  for (let i = 0; i < x.length; i++) out.push(x[i] + a * y[i]);
  return out;
}
/** Entry by entry, the mean of some vectors. */
export function meanVector(vectors: Rows): number[] {
  const total = vectors[0].map(() => 0);
  for (const x of vectors) for (let j = 0; j < total.length; j++) total[j] += x[j];
  return total.map((entry) => entry / vectors.length);
}

/** '1 0; 0 1' row by row, as numbers. */
export const rows = (text: string): number[][] => text.split(';').map((row) => row.trim().split(/\s+/).map(Number));
export const transpose = (A: Rows): number[][] => A[0].map((_, j) => A.map((row) => row[j]));
export function product(A: Rows, B: Rows): number[][] {
  const [columns, sums] = [B[0].length, new Float64Array(B[0].length)];
  return A.map((row) => {
    for (let k = 0; k < row.length; k++) {
      const [a, other] = [row[k], B[k]];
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
/** As many as rows or columns, whichever are fewer, falling. Those that are nothing but rounding are 0. */
export function singularValues(A: Rows): RealVector {
  const { diagonal } = new SingularValueDecomposition(new Matrix(A as number[][]), {
    computeLeftSingularVectors: false,
    computeRightSingularVectors: false,
    autoTranspose: true,
  });
  const rounding = A.length * A[0].length * Number.EPSILON * diagonal[0];
  return diagonal.map((value) => (value <= rounding ? 0 : value));
}

/** U V' of A = U S V', on the range of A: the matrix of spectral norm 1 with the largest inner product with A. */
export const polar = (A: Rows): number[][] => polarFactor(FLOAT, A as unknown as Scalar[][]) as unknown as number[][];

/** Symmetric laws of variance one. */
export const unitVarianceDistributions = {
  signs: (random: Stream): number => random.sign(),
  uniform: (random: Stream): number => Math.sqrt(3) * (2 * random.uniform() - 1),
  normal: (random: Stream): number => random.normal(),
};
