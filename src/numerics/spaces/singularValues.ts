import { floatField } from './float64.js';
import { type SquareMatrix as Matrix, matrices } from './matrices.js';
import type { Field, Scalar } from './space.js';

/** M = U diag(values) V', the values falling. V is square and orthogonal; a column of U is 0 where its value is. */
export interface Decomposition {
  readonly U: Matrix;
  readonly values: readonly Scalar[];
  readonly V: Matrix;
}

/** Sweeps over all pairs of columns; the error is squared in each of the last ones, and ten are many. */
const MOST_SWEEPS = 60;

/**
 * Singular values and vectors of a matrix of any shape, in any arithmetic, by one-sided Jacobi rotations: pairs of columns
 * are turned until all are orthogonal. Small singular values are as accurate as large ones.
 *
 * source  Hestenes, Inversion of matrices by biorthogonalization and related results, 1958
 */
export function singularDecomposition(A: Field, M: Matrix): Decomposition {
  const { dot, identity, transpose } = matrices(A);
  const [zero, one, two] = [A.of(0), A.of(1), A.of(2)];
  const columns = transpose(M).map((column) => [...column]);
  const right = identity(columns.length).map((row) => [...row]);
  const size = M.reduce((all, row) => row.reduce((sum, entry) => A.add(sum, A.mul(entry, entry)), all), zero);
  const rounding = A.of(M.length * columns.length * A.epsilon);
  /** Squared length of a column that is rounding. */
  const nothing = A.mul(size, A.mul(rounding, rounding));
  const turn = (x: Scalar[], y: Scalar[], cosine: Scalar, sine: Scalar): void => {
    for (let i = 0; i < x.length; i++) {
      const [xi, yi] = [x[i], y[i]];
      x[i] = A.sub(A.mul(cosine, xi), A.mul(sine, yi));
      y[i] = A.add(A.mul(sine, xi), A.mul(cosine, yi));
    }
  };
  const orthogonal = (p: number, q: number): boolean => {
    const [x, y] = [columns[p], columns[q]];
    const [a, b, c] = [dot(x, x), dot(y, y), dot(x, y)];
    if (A.compare(a, nothing) <= 0 || A.compare(b, nothing) <= 0) return true;
    if (A.compare(A.abs(c), A.mul(rounding, A.sqrt(A.mul(a, b)))) <= 0) return true;
    const slope = A.div(A.sub(b, a), A.mul(two, c));
    const steep = A.add(A.abs(slope), A.sqrt(A.add(one, A.mul(slope, slope))));
    const tangent = A.div(A.compare(slope, zero) < 0 ? A.neg(one) : one, steep);
    const cosine = A.div(one, A.sqrt(A.add(one, A.mul(tangent, tangent))));
    const sine = A.mul(cosine, tangent);
    turn(x, y, cosine, sine);
    turn(right[p], right[q], cosine, sine);
    return false;
  };
  for (let sweep = 0, done = false; !done && sweep < MOST_SWEEPS; sweep++) {
    done = true;
    for (let p = 0; p < columns.length; p++)
      for (let q = p + 1; q < columns.length; q++) done = orthogonal(p, q) && done;
  }
  const found = columns.map((column, j) => {
    const square = dot(column, column);
    const value = A.compare(square, nothing) <= 0 ? zero : A.sqrt(square);
    const isZero = A.compare(value, zero) === 0;
    return { value, left: column.map((entry) => (isZero ? zero : A.div(entry, value))), right: right[j] };
  });
  found.sort((a, b) => A.compare(b.value, a.value));
  return {
    U: transpose(found.map(({ left }) => left)),
    values: found.map(({ value }) => value),
    V: transpose(found.map(({ right }) => right)),
  };
}

type Rows = readonly (readonly number[])[];

/** The same of plain numbers. */
export const plainDecomposition = (M: Rows): { U: Rows; values: readonly number[]; V: Rows } =>
  singularDecomposition(floatField, M as unknown as Matrix) as unknown as ReturnType<typeof plainDecomposition>;

/** U V' of M = U S V', on the range of M: the matrix of spectral norm 1 with the largest inner product with M. */
export function polarFactor(A: Field, M: Matrix): Matrix {
  const { multiply, transpose } = matrices(A);
  const { U, V } = singularDecomposition(A, M);
  return multiply(U, transpose(V));
}

/** M^exponent of a symmetric positive semidefinite M, on its range where the exponent is negative. */
export function symmetricPower(A: Field, M: Matrix, exponent: Scalar): Matrix {
  const { multiply, transpose } = matrices(A);
  const { values, V } = singularDecomposition(A, M);
  const zero = A.of(0);
  const powers = values.map((value) => (A.compare(value, zero) === 0 ? zero : A.pow(value, exponent)));
  return multiply(
    V.map((row) => row.map((entry, j) => A.mul(entry, powers[j]))),
    transpose(V),
  );
}
