import { type SquareMatrix as Matrix, matrices } from './matrices.js';
import { singularDecomposition } from './singularValues.js';
import type { Field, Scalar } from './space.js';

/** The inverse and the determinant of a square matrix, by Gauss-Jordan elimination with row pivots. A singular one has no numbers as its inverse. */
export function eliminated(A: Field, M: Matrix): { readonly inverse: Matrix; readonly determinant: Scalar } {
  const size = M.length;
  const unit = matrices(A).identity(size);
  const rows = M.map((row, i) => [...row, ...unit[i]]);
  let determinant = A.of(1);
  for (let column = 0; column < size; column++) {
    let best = column;
    for (let i = column + 1; i < size; i++)
      if (A.compare(A.abs(rows[i][column]), A.abs(rows[best][column])) > 0) best = i;
    const pivot = rows[best][column];
    if (A.compare(pivot, A.of(0)) === 0) {
      const rest = rows.slice(column).map((row) => row.slice(column, size));
      return { inverse: noNumbers(A, M), determinant: A.mul(determinant, undividedDeterminant(A, rest)) };
    }
    determinant = A.mul(determinant, best === column ? pivot : A.neg(pivot));
    const scaled = rows[best].map((entry) => A.div(entry, pivot));
    rows[best] = rows[column];
    for (const [i, row] of rows.entries())
      rows[i] = i === column ? scaled : row.map((entry, j) => A.sub(entry, A.mul(row[column], scaled[j])));
  }
  return { inverse: rows.map((row) => row.slice(size)), determinant };
}

/**
 * The determinant without any division: where it is 0, it still has its derivatives.
 *
 * source  Bird, A simple division-free algorithm for computing determinants, 2011
 */
function undividedDeterminant(A: Field, M: Matrix): Scalar {
  const zero = A.of(0);
  let X = M;
  for (let step = 1; step < M.length; step++) {
    const diagonal = X.map((row, i) => row[i]);
    const upper = X.map((row, i) =>
      row.map((entry, j) =>
        j < i ? zero : j > i ? A.neg(entry) : diagonal.slice(i + 1).reduce((a, b) => A.add(a, b), zero),
      ),
    );
    X = matrices(A).multiply(upper, M);
  }
  return X[0][0];
}

const noNumbers = (A: Field, M: Matrix): Matrix => M.map((row) => row.map(() => A.of(Number.NaN)));

/**
 * Singular values and vectors, where those in the last fifth of the digits of the largest are 0: a matrix that was computed has more
 * errors than one rounding. That is 3e-13 of it in float64.
 */
export function resolved(A: Field, M: Matrix): ReturnType<typeof singularDecomposition> & { readonly rank: number } {
  const { U, values, V } = singularDecomposition(A, M);
  const least = A.mul(A.of(A.epsilon ** 0.8), values[0]);
  const rank = values.filter((value) => !(A.compare(value, least) <= 0)).length;
  return { U, values, V, rank };
}

/** The sum of of(s_j) v_j u_j' over the singular values that are not 0. */
function ofSingularValues(A: Field, M: Matrix, of: (value: Scalar, isAligned: boolean) => Scalar): Matrix {
  const { dot, multiply, transpose } = matrices(A);
  const { U, values, V, rank } = resolved(A, M);
  const [left, right] = [transpose(U), transpose(V)];
  const zero = A.of(0);
  const isAligned = (j: number): boolean => left[j].length !== V.length || A.toNumber(dot(left[j], right[j])) > ALIGNED;
  const factors = values.map((value, j) => (j < rank ? of(value, isAligned(j)) : zero));
  return multiply(
    V.map((row) => row.map((entry, j) => A.mul(entry, factors[j]))),
    left,
  );
}

/** Cosine of a left and a right singular vector that are the same but for rounding. */
const ALIGNED = 1 - 1e-8;

/** The Moore-Penrose inverse. */
export const pseudoInverseOf = (A: Field, M: Matrix): Matrix =>
  ofSingularValues(A, M, (value) => A.div(A.of(1), value));

/**
 * M^p of a square matrix. If p is no whole number, M must be symmetric and positive semidefinite, or the result has no numbers; what it
 * maps to 0 stays there, whatever the sign of p.
 */
export function matrixPower(A: Field, M: Matrix, p: Scalar): Matrix {
  const { identity, multiply } = matrices(A);
  if (A.compare(p, A.floor(p)) !== 0 || !Number.isFinite(A.toNumber(p)))
    return ofSingularValues(A, M, (value, isAligned) => (isAligned ? A.pow(value, p) : A.of(Number.NaN)));
  let square = A.toNumber(p) < 0 ? eliminated(A, M).inverse : M;
  let power: Matrix | undefined;
  for (let left = Math.abs(A.toNumber(p)); left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) power = power ? multiply(power, square) : square;
    if (left > 1) square = multiply(square, square);
  }
  return power ?? identity(M.length);
}

/** Eigenvalues of a symmetric matrix, falling: the singular values of one that is shifted until none is negative. */
export function symmetricEigenvalues(A: Field, M: Matrix): readonly Scalar[] {
  const { add, identity, norm, scale } = matrices(A);
  const shift = norm(M);
  return singularDecomposition(A, add(M, scale(shift, identity(M.length)))).values.map((value) => A.sub(value, shift));
}

/** The largest modulus of an eigenvalue, as the limit of |M^k|^(1/k) (Gelfand) along k = 2, 4, 8, ... */
export function spectralRadiusOf(A: Field, M: Matrix): Scalar {
  const { multiply, norm, scale } = matrices(A);
  const [zero, one] = [A.of(0), A.of(1)];
  let [power, logarithm] = [M, zero];
  // A factor before the power of the radius is left as its k-th root.
  for (let k = 1; k * A.epsilon < 256; k *= 2) {
    const size = norm(power);
    if (A.compare(size, zero) === 0) return zero;
    logarithm = A.add(logarithm, A.div(A.log(size), A.of(k)));
    const unit = scale(A.div(one, size), power);
    power = multiply(unit, unit);
  }
  return A.exp(logarithm);
}

/** The exponential of a square matrix: Taylor's series of a small part of it, squared again and again. */
export function exponentialOf(A: Field, M: Matrix): Matrix {
  const { add, identity, multiply, norm, scale } = matrices(A);
  const size = A.toNumber(norm(M));
  if (!Number.isFinite(size)) return noNumbers(A, M);
  const halvings = Math.max(0, Math.ceil(Math.log2(size)) + 1);
  const part = scale(A.of(2 ** -halvings), M);
  let term = identity(M.length);
  let total = term;
  for (let j = 1, most = 1; most > A.epsilon / 16; most /= 2 * j, j++) {
    term = scale(A.div(A.of(1), A.of(j)), multiply(term, part));
    total = add(total, term);
  }
  for (let i = 0; i < halvings; i++) total = multiply(total, total);
  return total;
}
