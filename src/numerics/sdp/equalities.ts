/**
 * Presolves the equality constraints of an SDP: eliminates free scalars, and drops dependent rows.
 *
 * A row (row.ts) is a constraint with coefficients for the matrix unknown (`gram`) and for the free scalars (`free`).
 */

import { maxOf } from '../../common/arrays.ts';
import { addMultiple, type ConstraintRow, contradicts, label } from './row.ts';
import type { Sdp } from './sdp.ts';

/** The record that the free scalar `index` was eliminated by solving the equality `row` for it. */
export interface Elimination {
  readonly index: number;
  readonly row: ConstraintRow;
  /** The multiples of this row that were added to other rows, by their constraint index. */
  readonly additions: readonly (readonly [source: number, factor: number])[];
}

/**
 * Solves each equality for one free scalar, and substitutes it in the objective and the other rows. Among the scalars
 * with a large coefficient, the pivot is the one that the fewest rows use.
 */
export function eliminateScalars(
  sdp: Sdp,
  objective: ConstraintRow,
  all: readonly ConstraintRow[],
): { rows: ConstraintRow[]; eliminations: readonly Elimination[]; infeasible?: string } {
  const eliminations: Elimination[] = [];
  const uses = new Map<number, Set<ConstraintRow>>();
  const solvable = all.some(({ equality, free }) => equality && free.size > 0) ? all : [];
  for (const row of solvable)
    for (const index of row.free.keys()) uses.getOrInsertComputed(index, () => new Set()).add(row);
  const solved = new Set<ConstraintRow>();
  for (const row of solvable) {
    if (!row.equality || row.free.size === 0) continue;
    const largest = maxOf([...row.free.values()].map(Math.abs));
    const [index] = [...row.free]
      .filter(([, value]) => Math.abs(value) >= 0.1 * largest)
      .map(([i]) => i)
      .sort((i, j) => uses.get(i)!.size - uses.get(j)!.size);
    const additions: [number, number][] = [];
    for (const other of [objective, ...uses.get(index)!]) {
      if (other === row || !other.free.has(index)) continue;
      const multiple = other.free.against(row.free, index);
      addMultiple(other, row, multiple);
      other.free.delete(index);
      additions.push([other.source, multiple.factor]);
      for (const i of other.free.keys()) uses.get(i)?.add(other);
    }
    for (const set of uses.values()) set.delete(row);
    solved.add(row);
    eliminations.push({ index, row, additions });
  }
  const rows = all.filter((row) => !solved.has(row) && (row.gram.size > 0 || row.free.size > 0));
  const empty = all.filter((row) => !solved.has(row) && row.gram.size === 0 && row.free.size === 0);
  const contradiction = empty.find(contradicts);
  return {
    rows,
    eliminations,
    ...(contradiction ? { infeasible: `${label(sdp, contradiction)} contradicts the other constraints` } : {}),
  };
}

/** Recovers the multipliers of the eliminated equalities by back substitution. The objective has the multiplier -1. */
export function restoreMultipliers(eliminations: readonly Elimination[], multipliers: Float64Array): void {
  for (const { row, additions } of [...eliminations].reverse()) {
    let sum = 0;
    for (const [source, factor] of additions) sum += factor * (source < 0 ? -1 : multipliers[source]);
    multipliers[row.source] = sum;
  }
}

/**
 * Returns a maximal independent set of equalities, or undefined if they are inconsistent. They must have no free
 * scalars.
 */
export function independentEqualities(rows: readonly ConstraintRow[]): ConstraintRow[] | undefined {
  const independent: ConstraintRow[] = [];
  const basis: { readonly row: ConstraintRow; readonly pivot: number }[] = [];
  for (const row of rows.filter(({ equality }) => equality)) {
    const rest = { ...row, gram: row.gram.times(1) };
    for (const other of basis) {
      if (!rest.gram.has(other.pivot)) continue;
      addMultiple(rest, other.row, rest.gram.against(other.row.gram, other.pivot));
      rest.gram.delete(other.pivot);
    }
    if (rest.gram.size === 0) {
      if (contradicts(rest)) return undefined;
      continue;
    }
    basis.push({ row: rest, pivot: rest.gram.largest });
    independent.push(row);
  }
  return independent;
}
