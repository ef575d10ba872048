/**
 * Constraint generation: solves a large SDP on a growing subset of its constraints (rows), the working set. program.ts
 * describes the form of the program, and iterate.ts the result.
 */

import { type End, iterate, type Stopping, type Watch } from './iterate.ts';
import { restrict, type SparseProgram, triangle } from './program.ts';

/** A program with at most this many rows is solved directly. */
const MAX_DIRECT_ROWS = 150;
/** All rows are used after this fraction of the work of a full solve (quadratic in the rows), or after MAX_ROUNDS. */
const MAX_WORK = 0.64;
const MAX_ROUNDS = 12;
/** The working set does not grow beyond this size, at which the Newton matrix takes 600 MB. */
const MAX_ROWS = 5000;
/**
 * A row is added if its violation is this many times larger than one that would noticeably change the value. The first
 * factor applies during the iterations, and the second at their end.
 */
const EARLY_FACTOR = 30;
const FINAL_FACTOR = 10;
/** An omitted row may be violated by this multiple of the largest residual in the working set. */
const RESIDUAL_FACTOR = 2;
/** The rounding error of a row, relative to the sum of its absolute terms. */
const ROUNDING = 2 ** -50;
/** The tolerated violation along a ray whose largest entries are near 1. */
const RAY_TOLERANCE = 1e-9;

/**
 * Starts with the rows that a proof is likely to use, adds the violated rows, and repeats. Of the n^2 interpolation
 * conditions of n points, usually only O(n) are active.
 *
 * Omitted rows get the multiplier 0, so dual bounds and certificates of infeasibility hold for the full program. A
 * primal point or ray is accepted only if it satisfies all rows.
 */
export function iterateOnWorkingSet(program: SparseProgram, stopping: Stopping): End {
  const { rows } = program;
  if (rows <= MAX_DIRECT_ROWS) return iterate(program, stopping);
  let active = initialRows(program);
  let iterations = 0;
  let work = 0;
  for (let round = 0; ; round++) {
    work = (active.length / rows) ** 2 + (rows > MAX_ROWS ? 0 : work);
    if (work > MAX_WORK || round === MAX_ROUNDS) {
      const end = iterate(program, stopping);
      return { ...end, iterations: iterations + end.iterations };
    }
    let added: number[] = [];
    const dropped = complement(active, rows);
    const watch: Watch = (u, tau, tolerance) => {
      added = violated(program, dropped, u, tau, EARLY_FACTOR * tolerance);
      return added.length === 0;
    };
    const end = iterate(restrict(program, active), stopping, watch);
    iterations += end.iterations;
    if (end.ended === 'ray' && end.dual < 0) return { ...withAllRows(end, active, rows), iterations };
    if (end.ended === 'ray') added = violated(program, dropped, end.u, 0, RAY_TOLERANCE);
    else if (end.ended !== 'halted')
      added = violated(
        program,
        dropped,
        end.u,
        1,
        Math.max(RESIDUAL_FACTOR * end.residual, FINAL_FACTOR * end.significantViolation),
      );
    const full = rows > MAX_ROWS && (round === MAX_ROUNDS - 1 || active.length + added.length > MAX_ROWS);
    if (added.length === 0 || full) return { ...withAllRows(end, active, rows), iterations, partial: added.length > 0 };
    active = [...active, ...added].sort((i, j) => i - j);
  }
}

/**
 * Selects all rows except the homogeneous inequalities between two free scalars, such as function values. Of these it
 * selects the ones that join consecutive scalars of a connected component, or that contain a scalar of the objective.
 */
function initialRows({ order, free, rows, inequality, start, middle, index, b, c }: SparseProgram): number[] {
  const gram = triangle(order);
  const root = Array.from({ length: free }, (_, i) => i);
  const find = (i: number): number => (root[i] === i ? i : (root[i] = find(root[i])));
  for (let k = 0; k < rows; k++)
    if (start[k + 1] - middle[k] === 2) root[find(index[middle[k]] - gram)] = find(index[middle[k] + 1] - gram);
  const last = new Map<number, number>();
  const before = root.map((_, i) => {
    const neighbour = last.get(find(i)) ?? -1;
    last.set(find(i), i);
    return neighbour;
  });
  const isInObjective = root.map((_, i) => c[gram + i] !== 0);
  const few = isInObjective.filter(Boolean).length <= 2;
  const matters = (k: number): boolean => {
    if (inequality[k] === 0 || b[k] !== 0 || start[k + 1] - middle[k] !== 2) return true;
    const i = index[middle[k]] - gram;
    const j = index[middle[k] + 1] - gram;
    return before[j] === i || (few && (isInObjective[i] || isInObjective[j]));
  };
  return Array.from({ length: rows }, (_, k) => k).filter(matters);
}

const complement = (active: readonly number[], rows: number): number[] => {
  const inside = new Set(active);
  return Array.from({ length: rows }, (_, k) => k).filter((k) => !inside.has(k));
};

/** Returns A u - tau b in row k, minus its possible rounding error. */
function excess({ b, start, index, value }: SparseProgram, k: number, u: Float64Array, tau: number): number {
  let sum = -tau * b[k];
  let size = Math.abs(sum);
  for (let e = start[k]; e < start[k + 1]; e++) {
    const term = value[e] * u[index[e]];
    sum += term;
    size += Math.abs(term);
  }
  return sum - ROUNDING * size;
}

/** Returns the most violated rows, at most half as many as the working set has. */
function violated(
  program: SparseProgram,
  dropped: readonly number[],
  u: Float64Array,
  tau: number,
  tolerance: number,
): number[] {
  const found = dropped.map((k) => [excess(program, k, u, tau) / (tau || 1), k]).filter(([size]) => size > tolerance);
  found.sort(([p], [q]) => q - p);
  return found.slice(0, Math.max(10, (program.rows - dropped.length) >> 1)).map(([, k]) => k);
}

function withAllRows(end: End, active: readonly number[], rows: number): End {
  const y = new Float64Array(rows);
  for (let i = 0; i < active.length; i++) y[active[i]] = end.y[i];
  return { ...end, y };
}
