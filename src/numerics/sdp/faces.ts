/**
 * Facial reduction in the presolver: eliminates vectors that single constraints force to be linearly dependent.
 *
 * The unknown G is the Gram matrix of vectors g_i. A constraint such as |g_1 - g_2|^2 <= 0 forces g_1 = g_2, so that no
 * feasible G is positive definite, which an interior-point method needs.
 */

import { Coefficients } from './coefficients.ts';
import { hasCholesky } from './compiled.ts';
import { boundOf, type ConstraintRow, contradicts, label, range } from './row.ts';
import type { Sdp } from './sdp.ts';

/** A vector that must vanish or depends on others: g_pivot = sum of value * g_i. */
export interface VectorRelation {
  readonly pivot: number;
  readonly by: readonly (readonly [i: number, value: number])[];
}

/** A constraint that forces some directions of G to zero, with its matrix and the relations it implies. */
export interface Face {
  readonly source: number;
  readonly matrix: ReadonlyMap<number, number>;
  /** The number of relations that were found before this face. */
  readonly before: number;
  readonly sign: 1 | -1;
}

/** A matrix of coefficients with the index of its constraint, or -1 for the objective. */
interface Matrix {
  readonly source: number;
  readonly gram: Coefficients;
}

interface Faces {
  readonly rows: ConstraintRow[];
  readonly relations: readonly VectorRelation[];
  readonly faces: readonly Face[];
  /** Objective and rows as they were before the first substitution. */
  readonly original: readonly Matrix[];
  /** The reason, if a constraint cannot be satisfied. */
  readonly infeasible?: string;
}

/**
 * Finds constraints <A, G> <= 0 with a positive semidefinite A and no free scalars, which force A G = 0. The resulting
 * relations between the vectors are substituted in the objective and the other rows, until no such constraint is left.
 * Rows without any remaining terms are dropped.
 */
export function findFaces(sdp: Sdp, objective: ConstraintRow, all: readonly ConstraintRow[]): Faces {
  const { order } = sdp;
  const relations: VectorRelation[] = [];
  const faces: Face[] = [];
  let original: readonly Matrix[] = [];
  let rows = [...all];
  for (;;) {
    const found = firstFace(rows, order);
    if (!found) return { rows, relations, faces, original };
    const { row, sign, implied } = found;
    const others = rows.filter((other) => other !== row);
    const failed = (why: string): Faces => ({
      rows,
      relations,
      faces,
      original,
      infeasible: `${label(sdp, row)} ${why}`,
    });
    if (row.gram.size === 0) {
      if (contradicts(row)) return failed('has no solution');
      rows = others;
      continue;
    }
    if (boundOf(row) !== 0) return failed('asks a non-negative quantity to be negative');
    if (faces.length === 0)
      original = [objective, ...rows].map(({ source, gram }) => ({ source, gram: gram.times(1) }));
    rows = others;
    faces.push({ source: row.source, matrix: new Map(row.gram), before: relations.length, sign });
    for (const relation of implied) {
      relations.push(relation);
      for (const other of [objective, ...rows]) substitute(other.gram, relation, order);
    }
  }
}

/** Finds a row that bounds a positive semidefinite form by a nonpositive number. */
function firstFace(
  rows: readonly ConstraintRow[],
  order: number,
): { row: ConstraintRow; sign: 1 | -1; implied: readonly VectorRelation[] } | undefined {
  for (const row of rows) {
    if (row.free.size > 0) continue;
    if (row.gram.size === 0) return { row, sign: 1, implied: [] };
    const bound = boundOf(row);
    if (!row.equality && bound > 0) continue;
    for (const sign of row.equality ? ([1, -1] as const) : ([1] as const)) {
      if (sign * bound > 0) continue;
      const implied = semidefinitePivots(row.gram, order, sign);
      if (implied) return { row, sign, implied };
    }
  }
  return undefined;
}

/**
 * Returns the relations that A G = 0 implies, or undefined if sign*A is not positive semidefinite. Pivots are compared
 * with the original diagonal, so that the result does not depend on the lengths of the vectors.
 */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, sparse LDL with pivoting
function semidefinitePivots(gram: Coefficients, order: number, sign: number): VectorRelation[] | undefined {
  // A 2 x 2 minor already rules out most rows.
  for (const [key, value] of gram) {
    const first = sign * (gram.get(Math.floor(key / order) * (order + 1)) ?? 0);
    const second = sign * (gram.get((key % order) * (order + 1)) ?? 0);
    if (!(first > 0 && second > 0) || Math.abs(value) > 2.001 * Math.sqrt(first) * Math.sqrt(second)) return undefined;
  }
  const rest = gram.times(sign);
  const at = (i: number, j: number): number => rest.get(Math.min(i, j) * order + Math.max(i, j)) ?? 0;
  const support = new Set([...rest.keys()].flatMap((key) => [Math.floor(key / order), key % order]));
  const size = new Map([...support].map((i) => [i, Math.sqrt(at(i, i))]));
  const part = (i: number, j: number): number => at(i, j) / size.get(i)! / size.get(j)!;
  const relations: VectorRelation[] = [];
  while (support.size > 0) {
    const pivot = [...support].reduce((p, i) => (part(i, i) > part(p, p) ? i : p));
    const d = at(pivot, pivot);
    if (part(pivot, pivot) <= 1e-13)
      return [...support].some((i) => [...support].some((j) => Math.abs(part(i, j)) > 1e-12)) ? undefined : relations;
    support.delete(pivot);
    const by: [number, number][] = [];
    // An off-diagonal coefficient is twice the entry of the matrix.
    for (const i of support) if (at(pivot, i) !== 0) by.push([i, (-0.5 * at(pivot, i)) / d]);
    for (const [a, [i, vi]] of by.entries()) {
      for (const [j, vj] of by.slice(a)) {
        rest.gather(Math.min(i, j) * order + Math.max(i, j), -d * vi * vj * (i === j ? 1 : 2));
      }
    }
    for (const i of support) rest.delete(Math.min(i, pivot) * order + Math.max(i, pivot));
    relations.push({ pivot, by });
  }
  return relations;
}

/** Replaces the vector g_pivot by its combination of other vectors in the coefficients of a row. */
function substitute(gram: Coefficients, { pivot, by }: VectorRelation, order: number): void {
  for (const [key, value] of [...gram]) {
    const i = Math.floor(key / order);
    const j = key % order;
    if (i !== pivot && j !== pivot) continue;
    const error = gram.errorOf(key);
    gram.delete(key);
    const left = i === pivot ? by : ([[i, 1]] as const);
    const right = j === pivot ? by : ([[j, 1]] as const);
    for (const [a, va] of left) {
      for (const [b, vb] of right)
        gram.gather(Math.min(a, b) * order + Math.max(a, b), value * va * vb, error * Math.abs(va * vb));
    }
  }
}

/** Doubles the multiplier of each constraint that defines a face until the slack matrix is positive definite. */
export function restoreFaceMultipliers(
  order: number,
  { original, faces, relations }: Faces,
  multipliers: Float64Array,
): void {
  for (let f = faces.length - 1; f >= 0; f--) {
    const { source, matrix, before, sign } = faces[f];
    const earlier = relations.slice(0, before);
    const eliminated = new Set(earlier.map(({ pivot }) => pivot));
    const remaining = range(order).filter((i) => !eliminated.has(i));
    const n = remaining.length;
    const slack = new Coefficients();
    for (const { source: from, gram } of original) {
      const weight = from < 0 ? -1 : multipliers[from];
      if (weight !== 0) slack.gatherAll(gram, { factor: weight, error: 0 });
    }
    for (const relation of earlier) substitute(slack, relation, order);
    for (let size = 1, tries = 0; tries < 80; size *= 2, tries++) {
      const entry = (key: number): number => (slack.get(key) ?? 0) + sign * size * (matrix.get(key) ?? 0);
      const a = denseSubmatrix(entry, remaining, order);
      multipliers[source] = sign * size;
      if (hasCholesky(a, n)) break;
    }
  }
}

/** Returns a principal submatrix of a form. An off-diagonal coefficient is twice the entry of the matrix. */
function denseSubmatrix(coefficient: (key: number) => number, indices: readonly number[], order: number): Float64Array {
  const n = indices.length;
  const a = new Float64Array(n * n);
  for (let i = 0; i < n; i++)
    for (let j = 0; j <= i; j++) {
      const value = coefficient(indices[j] * order + indices[i]);
      a[i * n + j] = a[j * n + i] = i === j ? value : 0.5 * value;
    }
  return a;
}
