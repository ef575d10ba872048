/**
 * Simplifies and scales an SDP for the interior-point method, and maps its results back.
 *
 * As in sdp.ts, the unknowns are the Gram matrix G of some vectors g_i, and free scalars f.
 */

import { eliminateScalars, independentEqualities, restoreMultipliers } from './equalities.ts';
import { findFaces, restoreFaceMultipliers } from './faces.ts';
import { packed, type SparseProgram, triangle } from './program.ts';
import { boundOf, range, toRow } from './row.ts';
import { scale } from './scaling.ts';
import type { Sdp } from './sdp.ts';
import { findShifts } from './shifts.ts';

/** A point of the original problem, or a direction in it. */
export interface SolverPoint {
  readonly gram: Float64Array;
  readonly free: Float64Array;
}

export interface Presolved {
  readonly problem?: SparseProgram;
  /** The reason, if the presolver finds the constraints inconsistent. */
  readonly infeasible?: string;
  /** A direction of the free scalars that changes no constraint and increases the objective. */
  readonly growing?: SolverPoint;
  /** If the scaled program has the value v, the original one has the value offset + factor * v. */
  readonly offset: number;
  readonly factor: number;
  /** A point of the original problem from scaled unknowns. */
  point(u: Float64Array): SolverPoint;
  /** A direction of the original problem from scaled unknowns. */
  direction(u: Float64Array): SolverPoint;
  /** Multipliers of the original problem from scaled ones. */
  multipliers(y: Float64Array): Float64Array;
}

/**
 * Removes degeneracies on which an interior-point method would fail, and then scales.
 *
 * 1. Equalities with free scalars are solved for one of them.
 * 2. Faces: a constraint <A, G> <= 0 with A >= 0 and nothing else forces A G = 0, so G has no interior. Each pivot of A
 *    gives a relation g_p = sum v_i g_i, which is substituted everywhere; until none is left. In the dual the
 *    multiplier of such a constraint is found afterwards, large enough to make the slack matrix semidefinite.
 * 3. For each direction of the scalars that changes no constraint, one scalar is fixed at 0.
 * 4. Equalities that depend on others are dropped (multiplier 0).
 * 5. Congruence G = T G' T, f = E f', and rows are scaled until their largest entries are near 1, then b and c to 1.
 *
 * @see Borwein & Wolkowicz (1981) for facial reduction; Ruiz, "A scaling algorithm to equilibrate both rows and
 *   columns norms in matrices" (2001)
 */
export function presolve(sdp: Sdp): Presolved {
  const { order } = sdp;
  const origin = (): SolverPoint => ({ gram: new Float64Array(order * order), free: new Float64Array(sdp.free) });
  const failed = (infeasible: string): Presolved => ({
    infeasible,
    offset: 0,
    factor: 1,
    point: origin,
    direction: origin,
    multipliers: () => new Float64Array(sdp.constraints.length),
  });
  const objective = toRow(sdp.objective, false, -1, order);
  const given = sdp.constraints.map(({ form, is }, k) => toRow(form, is === '=', k, order));
  const solved = eliminateScalars(sdp, objective, given);
  if (solved.infeasible) return failed(solved.infeasible);
  const { eliminations } = solved;
  const reduced = findFaces(sdp, objective, solved.rows);
  if (reduced.infeasible) return failed(reduced.infeasible);
  const { relations } = reduced;
  const independent = independentEqualities(reduced.rows);
  if (independent === undefined) return failed('the equalities contradict each other');
  const rows = [...reduced.rows.filter(({ equality }) => !equality), ...independent].sort(
    (p, q) => q.gram.size - p.gram.size,
  );

  for (const row of rows) row.bound = boundOf(row);

  const eliminated = new Set(eliminations.map(({ index }) => index));
  const left = range(sdp.free).filter((i) => !eliminated.has(i));
  const { fixed, growing } = findShifts(objective, rows, left);
  for (const i of fixed) for (const { free } of [objective, ...rows]) free.delete(i);
  const dependent = new Set(relations.map(({ pivot }) => pivot));
  const vectors = range(order).filter((i) => !dependent.has(i));
  const scalars = left.filter((i) => !fixed.includes(i));
  const scaled = scale(objective, rows, vectors, scalars, order);
  const n = vectors.length;

  /** Fills in the eliminated vectors and scalars. For a direction, `constants` is 0. */
  const completed = ({ gram, free }: SolverPoint, constants: 0 | 1): SolverPoint => {
    for (const relation of [...relations].reverse()) restoreVector(gram, order, relation);
    for (const { index, row } of [...eliminations].reverse()) {
      let rest = constants * row.bound;
      for (const [key, value] of row.gram) rest -= value * gram[key];
      for (const [i, value] of row.free) if (i !== index) rest -= value * free[i];
      free[index] = rest / row.free.get(index)!;
    }
    return { gram, free };
  };
  const shifted = (by: ReadonlyMap<number, number>): SolverPoint => {
    const result = origin();
    for (const [i, value] of by) result.free[i] = value;
    return result;
  };
  const unscaled = (u: Float64Array): SolverPoint => {
    const { gram, free } = origin();
    for (let i = 0; i < n; i++) {
      for (let j = i; j < n; j++) {
        const value = u[packed(n, i, j)] * scaled.columns[packed(n, i, j)];
        gram[vectors[i] * order + vectors[j]] = gram[vectors[j] * order + vectors[i]] = value;
      }
    }
    const offset = triangle(n);
    for (const [k, i] of scalars.entries()) free[i] = u[offset + k] * scaled.columns[offset + k];
    return { gram, free };
  };

  return {
    problem: scaled.problem,
    growing: growing && completed(shifted(growing), 0),
    offset: -objective.bound,
    factor: scaled.factor,
    point: (u) => completed(unscaled(u), 1),
    direction: (u) => completed(unscaled(u), 0),
    multipliers(y) {
      const multipliers = new Float64Array(sdp.constraints.length);
      for (const [k, row] of rows.entries()) multipliers[row.source] = y[k] * scaled.rows[k];
      if (reduced.faces.length > 0) restoreFaceMultipliers(order, reduced, multipliers);
      restoreMultipliers(eliminations, multipliers);
      return multipliers;
    },
  };
}

/** Fills in the row and the column of the Gram matrix for a vector that is a combination of others. */
function restoreVector(
  gram: Float64Array,
  order: number,
  { pivot, by }: ReturnType<typeof findFaces>['relations'][number],
): void {
  for (const side of [0, 1])
    for (let j = 0; j < order; j++) {
      let sum = 0;
      for (const [i, value] of by) sum += value * gram[side === 0 ? i * order + j : j * order + i];
      gram[side === 0 ? pivot * order + j : j * order + pivot] = sum;
    }
}
