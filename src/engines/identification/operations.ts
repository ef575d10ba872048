/**
 * Turns the table of a linear method into a list of operations, and compresses their memory.
 *
 * Each operation forms a point from x_0 and a memory of vectors. At first the memory holds all earlier answers, so T
 * iterations take T^2 operations on vectors. But the later points depend on few combinations of those answers: for
 * heavy ball, on two. Their number is the rank of the block of the table whose rows are the later points and whose
 * columns are the earlier answers. An LQ factorization of that block gives the combinations as Q, and the coefficients
 * of the later points as L. This is the realization of a time-varying linear system.
 */

import { countWork } from '../../common/work.ts';
import type { Table } from './table.ts';
import { type Point, refuse } from './trace.ts';

export interface Operation {
  /** The point is an iterate, or an oracle is called there. A solver may withhold an iterate. */
  readonly use: 'iterate' | 'withheld' | 'call';
  /** The step size of a proximal step. */
  readonly step?: number;
  readonly ofStart: number;
  readonly ofMemory: Point;
  /** After the answer has been appended, the memory is replaced by these combinations of it. */
  readonly keeps?: readonly Point[];
}

/** A call is made only when an iterate depends on it. Those before a last iterate are spread over the iterations. */
export function operationsOf({ calls, iterates }: Table, horizon: number): Operation[] {
  const operations: Operation[] = [];
  let answered = 0;
  const pointOf = (row: Point) => ({ ofStart: row[0], ofMemory: row.slice(1, answered + 1) });
  const callsFor = (row: Point): number => row.findLastIndex((coefficient) => coefficient !== 0);
  for (let k = 1; k <= horizon; k++) {
    const row = iterates[k - 1 - horizon + iterates.length];
    const needed = row ? callsFor(row) : Math.floor((k / horizon) * callsFor(iterates[0]));
    for (; answered < needed; answered++)
      operations.push({ use: 'call', step: calls[answered].step, ...pointOf(calls[answered].at) });
    operations.push(row ? { use: 'iterate', ...pointOf(row) } : { use: 'withheld', ofStart: 1, ofMemory: [] });
  }
  return operations;
}

const MAX_MEMORY = 8;

/**
 * @param tolerance - The relative size of a part of the memory that is a rounding error.
 * @throws {@link UnsupportedError} if the method needs a long memory.
 */
export function withShortMemory(operations: readonly Operation[], tolerance: number): Operation[] {
  // For each vector of the memory: its coefficient in each operation.
  let columns: Float64Array[] = [];
  let answered = 0;
  return operations.map((operation, i) => {
    const ofMemory = columns.map((column) => column[i]);
    if (operation.use !== 'call') return { ...operation, ofMemory };
    const newest = new Float64Array(operations.length);
    for (let later = i + 1; later < newest.length; later++) newest[later] = operations[later].ofMemory[answered] ?? 0;
    answered++;
    const { L, Q } = factorize([...columns, newest], i + 1, tolerance);
    if (Q.length > MAX_MEMORY) refuse('it has a long memory');
    columns = L;
    return { ...operation, ofMemory, keeps: Q };
  });
}

/**
 * The Gram-Schmidt process with pivoting, on the rows from `first` on. It overwrites the columns. Orthonormal columns
 * would serve as well, but would magnify the rounding errors of a decaying momentum in each iteration.
 */
function factorize(columns: readonly Float64Array[], first: number, tolerance: number) {
  const { length } = columns[0];
  const L: Float64Array[] = [];
  const Q: Point[] = [];
  for (let scale = 0; Q.length < columns.length;) {
    countWork(3 * columns.length * (length - first));
    const squares = new Float64Array(length);
    for (const column of columns) for (let i = first; i < length; i++) squares[i] += column[i] * column[i];
    let pivot = 0;
    for (let i = first; i < length; i++) if (squares[i] > squares[pivot]) pivot = i;
    const norm = Math.sqrt(squares[pivot]);
    scale ||= norm;
    if (norm <= tolerance * scale) break;
    const q = columns.map((column) => column[pivot] / norm);
    const l = new Float64Array(length);
    for (const [j, column] of columns.entries()) for (let i = first; i < length; i++) l[i] += column[i] * q[j];
    for (const [j, column] of columns.entries()) for (let i = first; i < length; i++) column[i] -= l[i] * q[j];
    L.push(l);
    Q.push(q);
  }
  return { L, Q };
}
