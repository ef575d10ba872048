/** The primitives and norms that take a vector or a matrix as a whole, in any arithmetic. */

import { functions } from '../../../language/ir/functions.ts';
import type { ExprOf } from '../../../language/ir/nodes.ts';
import type { MatrixFunction } from '../../../language/ir/primitives.ts';
import { fail, type Span } from '../../../language/syntax/source.ts';
import { type DenseValue, flatEntries } from '../../../numerics/denseValues.ts';
import { type Coordinates, innerProduct, matrices, type SquareMatrix } from '../../../numerics/spaces/matrices.ts';
import {
  decomposeWithRank,
  exponentialOf,
  gaussJordan,
  matrixPower,
  pseudoInverseOf,
  spectralRadiusOf,
  symmetricEigenvalues,
} from '../../../numerics/spaces/matrixFunctions.ts';
import { polarFactor, singularDecomposition, singularValuesOf } from '../../../numerics/spaces/singularValues.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';

/** The checker has established the shapes of the operands. */
type Operation = (a: never, b: never) => DenseValue;

function eigenvalues(A: Field, M: SquareMatrix, span: Span): Coordinates {
  const { norm, subtract, transpose } = matrices(A);
  const skew = A.toNumber(norm(subtract(M, transpose(M))));
  if (skew > Math.cbrt(A.epsilon) * (1 + A.toNumber(norm(M))))
    fail(span, 'this matrix is not symmetric', 'The largest modulus of an eigenvalue of any matrix is rho(A).');
  return symmetricEigenvalues(A, M);
}

const singularValues = (A: Field, M: SquareMatrix): Coordinates =>
  singularDecomposition(A, M).values.slice(0, M.length);

const total = (A: Field, all: Coordinates): Scalar => all.reduce((sum, term) => A.add(sum, term), A.of(0));

const MATRIX_FUNCTIONS: Readonly<Record<MatrixFunction, (A: Field, of: never, span: Span) => DenseValue>> = {
  tr: (A, M: SquareMatrix) =>
    total(
      A,
      M.map((row, i) => row[i]),
    ),
  det: (A, M) => gaussJordan(A, M).determinant,
  rank: (A, M) => A.of(decomposeWithRank(A, M).rank),
  diag: (A, of: readonly DenseValue[]) =>
    of.map((entry, i) => (Array.isArray(entry) ? entry[i] : of.map((_, j) => (i === j ? entry : A.of(0))))),
  pinv: pseudoInverseOf,
  polar: polarFactor,
  expm: exponentialOf,
  rho: spectralRadiusOf,
  lambda: eigenvalues,
  lambdaMax: (A, M, span) => eigenvalues(A, M, span)[0],
  lambdaMin: (A, M, span) => eigenvalues(A, M, span).at(-1)!,
  sigma: singularValues,
  sigmaMax: (A, M) => singularValues(A, M)[0],
  sigmaMin: (A, M) => singularValues(A, M).at(-1)!,
  sort: (A, x: Coordinates) => x.toSorted(A.compare),
};

/** Returns the operation of a primitive that does not act entry by entry. */
export function linearOperation(A: Field, { primitive, args, span }: ExprOf<'apply'>): Operation {
  const { apply, multiply, outer, transpose } = matrices(A);
  const [left, right] = args.map(({ type }) => type.kind);
  switch (primitive) {
    case 'inner':
      return left === 'vector'
        ? (x, y) => innerProduct(A, x, y)
        : (x, y) => innerProduct(A, flatEntries(x), flatEntries(y));
    case 'outer':
      return outer;
    case 'matmul':
      if (left === 'matrix') return right === 'matrix' ? multiply : apply;
      return right === 'matrix' ? (x, M) => apply(transpose(M), x) : (x, y) => innerProduct(A, x, y);
    case 'matrixPower':
      return (M, exponent) => matrixPower(A, M, exponent);
    case 'transpose':
      return left === 'matrix' ? transpose : (x) => x;
    case 'tendsTo':
      return fail(span, 'a limit cannot be evaluated here');
    default:
      return (of) => MATRIX_FUNCTIONS[primitive as MatrixFunction](A, of, span);
  }
}

/** Returns the sum of the squares of all entries. */
export function squaredNorm(A: Field, value: DenseValue): Scalar {
  const entries = Array.isArray((value as readonly DenseValue[])[0]) ? flatEntries(value) : (value as Coordinates);
  return innerProduct(A, entries, entries);
}

export function normOperation(A: Field, { norm, span }: ExprOf<'norm'>): Operation {
  const zero = A.of(0);
  // A root has no derivative at 0, but 0 is a subgradient of a norm there.
  // An arithmetic with `extreme` takes no derivatives, and may be unable to compare with 0.
  const root = (sum: Scalar, take: (of: Scalar) => Scalar): Scalar =>
    !A.extreme && A.compare(sum, zero) === 0 ? zero : take(sum);
  const largest = (all: Coordinates): Scalar => all.reduce((most, entry) => functions.max.apply(A, most, entry), zero);
  switch (norm) {
    case 'euclidean':
    case 'frobenius':
      return (of) => root(squaredNorm(A, of), A.sqrt);
    case 'one':
      return (x: Coordinates) => total(A, x.map(A.abs));
    case 'max':
      return (x: Coordinates) => largest(x.map(A.abs));
    case 'p':
      return (x: Coordinates, p: Scalar) =>
        root(
          total(
            A,
            x.map((entry) => A.pow(A.abs(entry), p)),
          ),
          (sum) => A.pow(sum, A.div(A.of(1), p)),
        );
    case 'spectral':
      return (M) => largest(singularValuesOf(A, M));
    case 'nuclear':
      return (M) => total(A, singularValuesOf(A, M));
    case 'dual':
      return fail(span, 'there is no norm here that this could be the dual of', 'Write |x|, |x|_1, |x|_inf or |x|_p.');
  }
}
