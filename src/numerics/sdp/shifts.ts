import { type Coefficients, settled } from './coefficients.js';
import type { ConstraintRow } from './row.js';

/** What the rows leave undetermined of the free scalars. */
export interface Shifts {
  /** Scalars that may be fixed at 0, as the others move with them. */
  readonly fixed: readonly number[];
  /** A shift that no row notices, and with which the objective grows. */
  readonly growing?: ReadonlyMap<number, number>;
}

/**
 * Finds the directions in which free scalars can move without a change in any row: function values of which only differences
 * count move together. An interior-point method would walk along them for ever.
 *
 * Gauss-Jordan elimination on the scalars' part of the rows, up to full rank.
 *
 * @param scalars  those that are left, by their indices
 */
export function findShifts(
  objective: ConstraintRow,
  rows: readonly ConstraintRow[],
  scalars: readonly number[],
): Shifts {
  /** By pivot: forms that the rows determine, in which no other pivot appears. */
  const basis = new Map<number, Coefficients>();
  for (const { free } of rows) {
    if (basis.size === scalars.length) break;
    const rest = free.times(1);
    for (const pivot of free.keys()) {
      const known = basis.get(pivot);
      if (known) clear(rest, known, pivot);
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

/** Takes away the multiple of others that leaves nothing at a key. */
function clear(these: Coefficients, others: Coefficients, key: number): void {
  these.gatherAll(others, these.against(others, key));
  these.delete(key);
}
