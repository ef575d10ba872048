/** Linear minimization over the unit balls of matrix norms, as in sign descent and Muon. */

import { dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import { roundedUp } from '../../../src/model/problems/functions/noiseFacts.ts';
import type { Problem } from '../../../src/model/problems/problem.ts';
import { floatField as FLOAT } from '../../../src/numerics/spaces/float64.ts';
import { polarFactor } from '../../../src/numerics/spaces/singularValues.ts';
import type { Scalar } from '../../../src/numerics/spaces/space.ts';

type Steepest = NonNullable<Problem['steepest']>;

/** The names of the matrix norms: the spectral norm, the largest absolute entry, and the Frobenius norm. */
export const NORMS = ['spectral', 'entries', 'euclidean'] as const;
/** The name of a matrix norm. */
export type Norm = (typeof NORMS)[number];

/** Returns the largest squared Frobenius norm in a norm's unit ball of m by n matrices. */
export function largestSquare(norm: Norm, m: number, n: number): number {
  return { spectral: Math.min(m, n), entries: m * n, euclidean: 1 }[norm];
}

/** Returns the largest dual norm of an m by n matrix with the Frobenius norm 1. */
export function largestDual(norm: Norm, m: number, n: number): number {
  return roundedUp(Math.sqrt(largestSquare(norm, m, n)));
}

/**
 * Builds the oracle that minimizes `<g, s>` over a norm's unit ball, for matrices with this number of `rows`, stored
 * row by row. The result is 0 wherever an entry or a singular value of g is 0.
 */
export function steepestIn(norm: Norm, rows: number): Steepest {
  if (norm === 'spectral')
    return (A, g, out) => {
      const columns = g.length / rows;
      const matrix = Array.from({ length: rows }, (_, i) => Array.from(g.slice(i * columns, (i + 1) * columns)));
      polarFactor(A, matrix)
        .flat()
        .forEach((entry, i) => (out[i] = A.neg(entry)));
    };
  if (norm === 'entries')
    return (A, g, out) => {
      const zero = A.of(0);
      for (let i = 0; i < g.length; i++) out[i] = A.of(-A.compare(g[i], zero));
    };
  return (A, g, out) => {
    const length = A.sqrt(dot(A, g, g));
    const unit = (gi: Scalar): Scalar => (A.compare(length, A.of(0)) === 0 ? gi : A.neg(A.div(gi, length)));
    for (let i = 0; i < g.length; i++) out[i] = unit(g[i]);
  };
}

/** Computes the dual norm of a matrix that is stored row by row, rounded up. */
export function dualNorm(norm: Norm, rows: number, matrix: readonly number[]): number {
  const direction: number[] = [];
  steepestIn(norm, rows)(FLOAT, matrix as unknown as Scalar[], direction as unknown as Scalar[]);
  return -matrix.reduce((sum, entry, i) => sum + entry * direction[i], 0) * (1 + 1e-12);
}
