/** The names of the built-in functions, and the type rules of those that take a vector or a matrix as a whole. */

import type { functions } from './functions.ts';

/** The names under which formulas call the oracles that belong to no function. */
export const ORACLE_NAMES: Readonly<Partial<Record<string, string>>> = {
  project: 'proj',
  linearMinimizer: 'lmo',
  steepest: 'steepest',
  sample: 'g',
  inexactGradient: 'd',
  compress: 'C',
  mixingWeight: 'W',
  randomMixingWeight: 'W',
};

/** A function of scalars, such as `sqrt`. It acts on vectors entry by entry. */
export type ScalarFunction = keyof typeof functions;

/** What a function takes or returns. `square` is a square matrix, and `list` is a vector of unknown size. */
type Shape = 'scalar' | 'vector' | 'matrix' | 'square' | 'list' | 'same' | 'transposed';

interface MatrixSignature {
  readonly means: string;
  readonly takes: Shape;
  readonly gives: Shape;
  /** Whether an iteration computes it, so that automatic differentiation would give a wrong derivative. */
  readonly isIterative?: boolean;
}

export const matrixFunctions = {
  tr: { means: 'trace of a matrix', takes: 'square', gives: 'scalar' },
  det: { means: 'determinant', takes: 'square', gives: 'scalar' },
  rank: { means: 'rank of a matrix', takes: 'matrix', gives: 'scalar' },
  diag: { means: 'diagonal matrix of a vector, or diagonal of a matrix', takes: 'vector', gives: 'square' },
  pinv: { means: 'Moore-Penrose inverse', takes: 'matrix', gives: 'transposed', isIterative: true },
  polar: { means: "orthogonal factor U*V' of a matrix U*S*V'", takes: 'matrix', gives: 'same', isIterative: true },
  expm: { means: 'matrix exponential', takes: 'square', gives: 'same' },
  rho: { means: 'spectral radius', takes: 'square', gives: 'scalar', isIterative: true },
  lambdaMax: { means: 'largest eigenvalue of a symmetric matrix', takes: 'square', gives: 'scalar', isIterative: true },
  lambdaMin: {
    means: 'smallest eigenvalue of a symmetric matrix',
    takes: 'square',
    gives: 'scalar',
    isIterative: true,
  },
  lambda: {
    means: 'lambda_i(A): i-th largest eigenvalue of a symmetric matrix',
    takes: 'square',
    gives: 'list',
    isIterative: true,
  },
  sigmaMax: { means: 'largest singular value', takes: 'matrix', gives: 'scalar', isIterative: true },
  sigmaMin: { means: 'smallest singular value', takes: 'matrix', gives: 'scalar', isIterative: true },
  sigma: { means: 'sigma_i(A): i-th largest singular value', takes: 'matrix', gives: 'list', isIterative: true },
  sort: { means: 'entries of a vector in increasing order', takes: 'vector', gives: 'same' },
} as const satisfies Readonly<Record<string, MatrixSignature>>;

export type MatrixFunction = keyof typeof matrixFunctions;

export const isMatrixFunction = (name: string): name is MatrixFunction => Object.hasOwn(matrixFunctions, name);

export const matrixSignature = (name: MatrixFunction): MatrixSignature => matrixFunctions[name];
