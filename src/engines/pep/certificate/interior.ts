/**
 * Finds strictly feasible dual points of a semidefinite program (SDP). A dual solution is moved toward such a point, so
 * that it stays feasible when it is rounded to rational numbers.
 *
 * The SDP maximizes <C, G> over Gram matrices G, subject to constraints with the matrices A_k. Multipliers lambda_k
 * have the slack matrix S = sum lambda_k A_k - C, which must be positive semidefinite. The dual face lists what all
 * dual points have in common: their equations, and the multipliers and rows of S that are 0.
 */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { maxOf } from '../../../common/arrays.ts';
import { dot } from '../../../numerics/dot.ts';
import { toNumber } from '../../../numerics/exact/rational.ts';
import { leastNorm } from '../../../numerics/leastNorm.ts';
import type { DualFace } from '../../../numerics/sdp/exact/facialReduction.ts';
import type { LinearForm, Sdp, Solution } from '../../../numerics/sdp/sdp.ts';
import { slackOf } from '../../../numerics/sdp/slack.ts';
import { solved } from '../gram/solved.ts';

/** The terms of S_ii may cancel. Its size is taken to be at least this fraction of the sum of their absolute values. */
const LEAST = 1e-2;
/** Eigenvalues below this fraction of the largest are rounding errors. */
const RANK = 1e-10;
/** Two irrational numbers, whose multiples modulo 1 give generic multipliers. */
const SPREADS = [(Math.sqrt(5) - 1) / 2, Math.SQRT2 - 1];

type Gram = readonly (readonly [i: number, j: number, value: number])[];

/**
 * Returns multipliers whose slack matrix S is positive definite, apart from the directions in which it vanishes at
 * every dual point. They solve the SDP with <E, G> added to the objective, which forces S - E >= 0. E is built from the
 * diagonal of S, so the result does not depend on units.
 *
 * @returns A function of the factor of E. That factor is roughly the relative increase of the SDP's value.
 */
export function interiorOf(sdp: Sdp, solution: Solution, face: DualFace): (factor: number) => Float64Array {
  const { order } = sdp;
  const { gram, value } = solution;
  const sizes = slackSizes(sdp, solution).map((size, i) => (face.rows.has(i) ? 0 : size));
  const increase = sizes.reduce((sum, size, i) => sum + size * gram[i * order + i], 0);
  // E is scaled so that <E, G> is at most the value. It is never scaled up, because other feasible G may be larger.
  const unit = Math.min(1, Math.abs(value) / (increase || Math.abs(value)));
  const inward = projectedDiagonal(
    sizes.map((size) => unit * size),
    kernel(sdp, face),
  );
  return (factor) => {
    const added = inward.map(([i, j, size]) => [i, j, factor * size] as const);
    return solved({ ...sdp, objective: { ...sdp.objective, gram: [...sdp.objective.gram, ...added] } }).multipliers;
  };
}

/**
 * Returns the diagonal of S. Entries near zero are raised, but by so little that <diag(S), G> grows by at most the
 * value.
 */
function slackSizes({ order, objective, constraints }: Sdp, { multipliers, gram, value }: Solution): Float64Array {
  const diagonal = new Float64Array(order);
  const terms = new Float64Array(order);
  const gather = ({ gram: entries }: LinearForm, weight: number): void => {
    for (const [i, j, entry] of entries) {
      if (i !== j) continue;
      diagonal[i] += weight * entry;
      terms[i] += Math.abs(weight * entry);
    }
  };
  gather(objective, -1);
  constraints.forEach(({ form }, k) => gather(form, multipliers[k]));
  return diagonal.map((entry, i) => {
    const largestRaise = Math.abs(value) / (order * Math.max(gram[i * order + i], 0));
    return Math.max(entry, Math.min(LEAST * terms[i], largestRaise));
  });
}

/** Returns P diag(sizes) P, where P projects onto the complement of some orthonormal vectors. */
function projectedDiagonal(sizes: Float64Array, nullSpace: readonly (readonly number[])[]): Gram {
  const n = sizes.length;
  if (nullSpace.length === 0)
    return Array.from(sizes, (size, i) => [i, i, size] as const).filter(([, , size]) => size > 0);
  const projection = Matrix.eye(n, n);
  for (const v of nullSpace) projection.sub(Matrix.columnVector([...v]).mmul(Matrix.rowVector([...v])));
  const E = projection.mmul(Matrix.diag(Array.from(sizes))).mmul(projection);
  return Array.from({ length: n }, (_, i) => i).flatMap((i) =>
    Array.from({ length: n - i }, (_, j) => [i, i + j, (j === 0 ? 1 : 2) * E.get(i, i + j)] as const),
  );
}

/**
 * Returns an orthonormal basis of the common null space of all slack matrices that satisfy the dual equalities. It is
 * nontrivial if a linear function can be added to all functions without changing the claim. Two generic sets of
 * multipliers determine it.
 */
function kernel(sdp: Sdp, { zero, equations }: DualFace): readonly (readonly number[])[] {
  const { order, constraints } = sdp;
  if (order === 0 || equations.length === 0) return [];
  const total = Matrix.zeros(order, order);
  const left = new Matrix(equations.length, constraints.length);
  equations.forEach(({ coefficients }, row) => {
    for (const [k, value] of coefficients) left.set(row, k, toNumber(value));
  });
  for (const spread of SPREADS) {
    const general = Array.from(constraints, (_, k) => (zero.has(k) ? 0 : (((k + 1) * spread) % 1) + 0.5));
    const off = equations.map(({ right }, row) => toNumber(right) - dot(left.getRow(row), general));
    const change = leastNorm(left, off);
    const slack = Matrix.from1DArray(
      order,
      order,
      slackOf(
        sdp,
        general.map((value, k) => value + change[k]),
      ),
    );
    total.add(slack.mmul(slack));
  }
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(total, { assumeSymmetric: true });
  const largest = maxOf(realEigenvalues);
  return realEigenvalues.flatMap((value, j) => (value < RANK * largest ? [eigenvectorMatrix.getColumn(j)] : []));
}
