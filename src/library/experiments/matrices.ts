import { EigenvalueDecomposition, inverse as inverted, LuDecomposition, Matrix } from 'ml-matrix';
import { plainDecomposition } from '../../numerics/spaces/singularValues.js';
import { dot, product, type RealVector, type Rows, tabulate, transpose } from './vectors.js';

const held = (A: Rows): Matrix => new Matrix(A as number[][]);

export const norm = (x: RealVector): number => Math.sqrt(dot(x, x));
/** A x */
export const apply = (A: Rows, x: RealVector): number[] => A.map((row) => dot(row, x));
/** A'y */
export function applyTransposed(A: Rows, y: RealVector): number[] {
  const out = A[0].map(() => 0);
  for (let i = 0; i < A.length; i++) for (let j = 0; j < out.length; j++) out[j] += A[i][j] * y[i];
  return out;
}
/** A + a B */
export const plusRows = (A: Rows, a: number, B: Rows): number[][] =>
  A.map((row, i) => row.map((entry, j) => entry + a * B[i][j]));
export const identityMatrix = (n: number): number[][] => diagonal(tabulate(n, () => 1));
export const diagonal = (entries: RealVector): number[][] =>
  entries.map((entry, i) => entries.map((_, j) => (i === j ? entry : 0)));
/** x y' */
export const outer = (x: RealVector, y: RealVector): number[][] => x.map((xi) => y.map((yj) => xi * yj));
/** The x with A x = b; not a number where there is none, or more than one. */
export function solve(A: Rows, b: RealVector): number[] {
  const parts = new LuDecomposition(held(A));
  return parts.isSingular() ? b.map(() => Number.NaN) : parts.solve(Matrix.columnVector(b as number[])).to1DArray();
}
export const inverse = (A: Rows): number[][] => inverted(held(A)).to2DArray();
/** The Moore-Penrose inverse: A+ b is the shortest of the vectors that bring A x nearest to b. */
export function pseudoInverse(A: Rows): number[][] {
  const { U, values, V } = plainDecomposition(A);
  return product(
    V.map((row) => row.map((v, j) => (values[j] > 0 ? v / values[j] : 0))),
    transpose(U),
  );
}
/** Eigenvalues of a symmetric matrix with their vectors of length 1, from the smallest to the largest. */
export function eigenvectors(A: Rows): { value: number; vector: number[] }[] {
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(held(A), { assumeSymmetric: true });
  return realEigenvalues
    .map((value, j) => ({ value, vector: eigenvectorMatrix.getColumn(j) }))
    .toSorted((a, b) => a.value - b.value);
}
export const eigenvalues = (A: Rows): number[] => eigenvectors(A).map(({ value }) => value);

/** The covariance P = M P M' + Q that a state z <- M z + noise of covariance Q settles at; M must have radius below 1. */
export function stationaryCovariance(M: Rows, Q: Rows): number[][] {
  const n = M.length;
  const pairs = tabulate(n * n, (ij) => [Math.floor(ij / n), ij % n]);
  const rest = pairs.map(([i, j], ij) => pairs.map(([k, l], kl) => Number(ij === kl) - M[i][k] * M[j][l]));
  const entries = solve(rest, Q.flat());
  return tabulate(n, (i) => entries.slice(i * n, (i + 1) * n));
}
