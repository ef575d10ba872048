/** Sparse Gaussian elimination in rational arithmetic. */

import { minOf } from '../../../common/arrays.ts';
import { isZero, minus, negated, over, plus, type Rational, times, ZERO } from '../../exact/rational.ts';

export type ExactRow = Map<number, Rational>;

/** An equation that gives the variable `pivot` in terms of the free variables and the pivots of later equations. */
export interface Pivot {
  readonly pivot: number;
  readonly row: ExactRow;
}

/**
 * Brings homogeneous equations into triangular form. The rows are overwritten.
 *
 * @param choose - Selects the pivot of a row, given the number of remaining rows that each variable occurs in.
 */
export function triangularize(
  rows: readonly ExactRow[],
  choose: (row: ExactRow, uses: (column: number) => number) => number,
  tick = () => {},
): Pivot[] {
  const users = new Map<number, Set<ExactRow>>();
  for (const row of rows) for (const column of row.keys()) users.getOrInsertComputed(column, () => new Set()).add(row);
  const uses = (column: number): number => users.get(column)!.size;
  const fill = (row: ExactRow): number => (minOf([...row.keys()].map(uses)) - 1) * row.size;
  const eliminate = (other: ExactRow, row: ExactRow, pivot: number): void => {
    const weight = over(other.get(pivot)!, row.get(pivot)!);
    for (const [column, value] of row) {
      const next = minus(other.get(column) ?? ZERO, times(weight, value));
      if (isZero(next)) other.delete(column) && users.get(column)!.delete(other);
      else other.set(column, next) && users.get(column)!.add(other);
    }
  };
  const pivots: Pivot[] = [];
  let left = rows.filter((row) => row.size > 0);
  while (left.length > 0) {
    tick();
    // Markowitz's rule: eliminate first with the rows that cause the least fill-in, here a batch of them at a time.
    const ranked = left.map((row) => ({ row, cost: fill(row) })).sort((a, b) => a.cost - b.cost);
    const count = Math.max(ranked.filter(({ cost }) => cost === 0).length, Math.ceil(ranked.length / 12));
    for (const { row } of ranked.slice(0, count)) {
      if (row.size === 0) continue;
      const pivot = choose(row, uses);
      for (const column of row.keys()) users.get(column)!.delete(row);
      for (const other of [...users.get(pivot)!]) eliminate(other, row, pivot);
      pivots.push({ pivot, row });
    }
    left = ranked.slice(count).flatMap(({ row }) => (row.size > 0 ? [row] : []));
  }
  return pivots;
}

/** Overwrites the values of the pivot variables so that all equations hold. */
export function backSubstitute(pivots: readonly Pivot[], values: Rational[]): Rational[] {
  for (const { pivot, row } of pivots.toReversed()) {
    let sum = ZERO;
    for (const [column, value] of row)
      if (column !== pivot && !isZero(values[column])) sum = plus(sum, times(value, values[column]));
    values[pivot] = negated(over(sum, row.get(pivot)!));
  }
  return values;
}
