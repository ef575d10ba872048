/** Finds the null space of the constraints in the free scalars. */

import { type Coefficients, settled } from './coefficients.ts';
import type { ConstraintRow } from './row.ts';

export interface Shifts {
  /** Scalars that can be fixed at 0 without loss of generality. */
  readonly fixed: readonly number[];
  /** A direction that changes no row and increases the objective. */
  readonly growing?: ReadonlyMap<number, number>;
}

/**
 * Finds by Gauss-Jordan elimination the directions of the free scalars that change no row, such as a common shift of
 * all function values. An interior-point method would drift along them.
 *
 * @param scalars - The indices of the scalars that have not been eliminated.
 */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a numerical kernel, Gauss-Jordan elimination
export function findShifts(
  objective: ConstraintRow,
  rows: readonly ConstraintRow[],
  scalars: readonly number[],
): Shifts {
  /** The reduced row echelon form, by pivot. */
  const basis = new Map<number, Coefficients>();
  for (const { free } of rows) {
    if (basis.size === scalars.length) break;
    const rest = free.times(1);
    for (const pivot of free.keys()) {
      const pivotRow = basis.get(pivot);
      if (pivotRow) clear(rest, pivotRow, pivot);
    }
    if (rest.size === 0) continue;
    const pivot = rest.largest;
    for (const other of basis.values()) if (other.has(pivot)) clear(other, rest, pivot);
    basis.set(pivot, rest);
  }
  const fixed = scalars.filter((i) => !basis.has(i));
  for (const i of fixed) {
    const shift = new Map([[i, 1]]);
    for (const [pivot, others] of basis) if (others.has(i)) shift.set(pivot, -others.get(i)! / others.get(pivot)!);
    let growth = 0;
    let terms = 0;
    for (const [j, value] of shift) {
      const term = value * (objective.free.get(j) ?? 0);
      growth += term;
      terms += Math.abs(term);
    }
    if (settled(growth, terms) === 0) continue;
    return { fixed, growing: new Map([...shift].map(([j, value]) => [j, Math.sign(growth) * value])) };
  }
  return { fixed };
}

/** Subtracts the multiple of `others` that cancels the entry at `key`. */
function clear(these: Coefficients, others: Coefficients, key: number): void {
  these.gatherAll(others, these.against(others, key));
  these.delete(key);
}
