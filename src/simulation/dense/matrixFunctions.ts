import { type Coordinates, matrices, type SquareMatrix } from '../../numerics/spaces/matrices.js';
import {
  eliminated,
  exponentialOf,
  pseudoInverseOf,
  resolved,
  spectralRadiusOf,
  symmetricEigenvalues,
} from '../../numerics/spaces/matrixFunctions.js';
import { singularDecomposition } from '../../numerics/spaces/singularValues.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { isSquare } from './operations.js';
import { type DataForm, type DataMisfit, type DataTerm, type DataValue, formOf, wordsOf } from './term.js';

interface MatrixWord {
  readonly means: string;
  /** The lengths of its value; nothing for a form that it is not taken of. */
  readonly gives: (of: DataForm) => readonly string[] | undefined;
  /** Whether it is found by an iteration, whose steps tell nothing of its derivative. */
  readonly isIterated?: boolean;
  /** Whether an index says which of its values is meant: sigma_i(A). */
  readonly isIndexed?: boolean;
  readonly apply: (A: Field, of: never, refuse: DataMisfit) => DataValue;
}

const ofMatrix = ({ is }: DataForm) => (is === 'matrix' ? [] : undefined);
const ofSquare = (of: DataForm) => (isSquare(of) ? [] : undefined);

function eigenvalues(A: Field, M: SquareMatrix, refuse: DataMisfit): Coordinates {
  const { norm, subtract, transpose } = matrices(A);
  const skew = A.toNumber(norm(subtract(M, transpose(M))));
  if (skew > Math.cbrt(A.epsilon) * (1 + A.toNumber(norm(M))))
    refuse('a symmetric matrix', 'Of others rho(A) is the largest modulus of an eigenvalue.');
  return symmetricEigenvalues(A, M);
}

/** As many as the shorter side is long. */
const singularValues = (A: Field, M: SquareMatrix): Coordinates =>
  singularDecomposition(A, M).values.slice(0, M.length);

/** The largest of some falling values, the least, and any. */
const spectrum = (
  letter: string,
  what: string,
  gives: MatrixWord['gives'],
  all: (A: Field, M: SquareMatrix, refuse: DataMisfit) => Coordinates,
): Record<string, MatrixWord> => ({
  [`${letter}Max`]: {
    means: `largest ${what}`,
    gives,
    isIterated: true,
    apply: (A, M, refuse) => all(A, M, refuse)[0],
  },
  [`${letter}Min`]: {
    means: `least ${what}`,
    gives,
    isIterated: true,
    apply: (A, M, refuse) => all(A, M, refuse).at(-1)!,
  },
  [letter]: { means: `${letter}_i(A): i-th largest ${what}`, gives, isIterated: true, isIndexed: true, apply: all },
});

/** What a theorem about data may take of a matrix or a vector. */
export const matrixWords: Readonly<Record<string, MatrixWord>> = {
  tr: {
    means: 'trace of a matrix',
    gives: ofSquare,
    apply: (A, M: SquareMatrix) => M.reduce((sum: Scalar, row, i) => A.add(sum, row[i]), A.of(0)),
  },
  det: { means: 'determinant', gives: ofSquare, apply: (A, M) => eliminated(A, M).determinant },
  rank: { means: 'rank of a matrix', gives: ofMatrix, apply: (A, M) => A.of(resolved(A, M).rank) },
  diag: {
    means: 'the diagonal matrix of a vector, the diagonal of a matrix',
    gives: (of) => (of.is === 'vector' ? [of.lengths[0], of.lengths[0]] : isSquare(of) ? [of.lengths[0]] : undefined),
    apply: (A, of: readonly DataValue[]) =>
      of.map((one, i) => (Array.isArray(one) ? one[i] : of.map((_, j) => (i === j ? one : A.of(0))))),
  },
  pinv: {
    means: 'Moore-Penrose inverse',
    gives: ({ is, lengths }) => (is === 'matrix' ? lengths.toReversed() : undefined),
    isIterated: true,
    apply: pseudoInverseOf,
  },
  expm: {
    means: 'exponential of a matrix',
    gives: (of) => (isSquare(of) ? of.lengths : undefined),
    apply: exponentialOf,
  },
  rho: { means: 'spectral radius', gives: ofSquare, isIterated: true, apply: spectralRadiusOf },
  ...spectrum('lambda', 'eigenvalue of a symmetric matrix', ofSquare, eigenvalues),
  ...spectrum('sigma', 'singular value', ofMatrix, singularValues),
  sort: {
    means: 'the entries of a vector, rising',
    gives: ({ is, lengths }) => (is === 'vector' ? lengths : undefined),
    apply: (A, x: Coordinates) => x.toSorted(A.compare),
  },
};

/** The term of such a word; of one with an index, all its values. */
export function wordTerm(A: Field, name: string, of: DataTerm, refuse: DataMisfit): DataTerm {
  const { means, gives, apply } = matrixWords[name];
  const lengths = gives(of) ?? refuse(`something that has a ${name}, not ${wordsOf(of)}`, `${name} is: ${means}.`);
  return { ...formOf(lengths), code: (scope) => apply(A, of.code(scope) as never, refuse) };
}
