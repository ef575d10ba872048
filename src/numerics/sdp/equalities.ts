import { addMultiple, type ConstraintRow, contradicts, label } from './row.js';
import type { Sdp } from './sdp.js';

/** f_index was expressed by the other unknowns of an equality. */
export interface Elimination {
  readonly index: number;
  readonly row: ConstraintRow;
  /** What was added where f_index appeared: so many times this row, by the sources of the others. */
  readonly given: readonly (readonly [source: number, factor: number])[];
}

/**
 * Solves equalities with free scalars for one of them each, the one that the fewest rows use among the large ones, and
 * substitutes it in the objective and the other rows.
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
    for (const index of row.free.keys()) uses.set(index, (uses.get(index) ?? new Set()).add(row));
  const solved = new Set<ConstraintRow>();
  for (const row of solvable) {
    if (!row.equality || row.free.size === 0) continue;
    const largest = Math.max(...[...row.free.values()].map(Math.abs));
    const [index] = [...row.free]
      .filter(([, value]) => Math.abs(value) >= 0.1 * largest)
      .map(([i]) => i)
      .sort((i, j) => uses.get(i)!.size - uses.get(j)!.size);
    const given: [number, number][] = [];
    for (const other of [objective, ...uses.get(index)!]) {
      if (other === row || !other.free.has(index)) continue;
      const multiple = other.free.against(row.free, index);
      addMultiple(other, row, multiple);
      other.free.delete(index);
      given.push([other.source, multiple.factor]);
      for (const i of other.free.keys()) uses.get(i)?.add(other);
    }
    for (const set of uses.values()) set.delete(row);
    solved.add(row);
    eliminations.push({ index, row, given });
  }
  const rows = all.filter((row) => !solved.has(row) && (row.gram.size > 0 || row.free.size > 0));
  const empty = all.filter((row) => !solved.has(row) && row.gram.size === 0 && row.free.size === 0);
  const wrong = empty.find(contradicts);
  return {
    rows,
    eliminations,
    ...(wrong ? { infeasible: `${label(sdp, wrong)} contradicts the other constraints` } : {}),
  };
}

/**
 * Multipliers of the equalities that were solved for scalars, from those of the others. What was added to a row has the multiplier
 * of that row, and the objective -1; the last elimination comes first.
 */
export function restoreMultipliers(eliminations: readonly Elimination[], multipliers: Float64Array): void {
  for (const { row, given } of [...eliminations].reverse()) {
    let sum = 0;
    for (const [source, factor] of given) sum += factor * (source < 0 ? -1 : multipliers[source]);
    multipliers[row.source] = sum;
  }
}

/** The equalities (all without free scalars by now) less those that depend on others; undefined when they contradict. */
export function independentEqualities(rows: readonly ConstraintRow[]): ConstraintRow[] | undefined {
  const kept: ConstraintRow[] = [];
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
    kept.push(row);
  }
  return kept;
}
