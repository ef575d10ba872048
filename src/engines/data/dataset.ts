/** Rows with labels, the limits on their size, and their validation. */

import { formatValue, InstanceError } from '../../common/errors.ts';
import type { DataMatrix } from './matrix.ts';

export interface Dataset {
  readonly name: string;
  readonly matrix: DataMatrix;
  /** One for each row. Only the classes of a logistic loss may be text. */
  readonly labels: readonly (number | string)[];
  readonly weights?: readonly number[];
  /** The location of a row for error messages, such as 'data.csv:7'. */
  readonly locate: (row: number) => string;
  /** The name of a column of the matrix, as the user knows it. */
  readonly columnName: (column: number) => string;
  /** For a file or a table: how it was read, such as with which delimiter, header and column of labels. */
  readonly format?: string;
  /** Whether the matrix is sparse only because of its one-hot columns. */
  readonly isTable?: boolean;
  /** What else was assumed while reading, in sentences. */
  readonly notes: readonly string[];
  /** Columns that may have been misread, and the loss of many rows, in sentences. */
  readonly warnings?: readonly string[];
}

export const LIMITS = { rows: 1_000_000, columns: 2_000_000, 'stored entries': 25_000_000 } as const;

/** Fourth powers of larger numbers could overflow. */
const MAX_MAGNITUDE = 1e50;
/** Fourth powers of smaller numbers could underflow. */
const MIN_MAGNITUDE = 1e-50;

/**
 * Rejects a column whose entries are all tiny, unless they are 0. A tiny entry among larger ones is harmless.
 *
 * @param largest - The largest magnitude in the column.
 */
export function expectNoUnderflow(where: string, largest: number, describe: () => string): void {
  if (largest === 0 || largest >= MIN_MAGNITUDE) return;
  throw new InstanceError({
    where,
    problem: `${describe()} are too small for float64: the largest magnitude is ${largest}`,
    advice: `Rescale them, so that it is at least ${MIN_MAGNITUDE}.`,
  });
}

/** @throws {@link InstanceError} if a size exceeds its limit. */
export function expectWithinLimit(where: string, size: keyof typeof LIMITS, count: number, advice?: string): void {
  if (count <= LIMITS[size]) return;
  throw new InstanceError({
    where,
    problem: `the data has more than ${LIMITS[size].toLocaleString('en')} ${size}, which is the limit`,
    advice: advice ?? 'Analyze a part of the data. The constants are then certified for that part only.',
  });
}

export const isUsable = (value: unknown): value is number =>
  typeof value === 'number' && Math.abs(value) <= MAX_MAGNITUDE;

export const NUMBER_ADVICE = 'Write numbers without units or separators of thousands, and with one decimal mark.';

export function notANumber(where: string, what: string, value: unknown, advice?: string): InstanceError {
  const received = typeof value === 'number' ? String(value) : formatValue(value);
  const isLarge = Math.abs(Number(value)) > MAX_MAGNITUDE;
  const expected = `a number ${isLarge ? `of magnitude at most ${MAX_MAGNITUDE} ` : ''}${what}`;
  return new InstanceError({ where, expected, received, advice: isLarge ? undefined : advice });
}

/** Names the line of each row. As a closure of a reader, it would keep all that reader's variables in memory. */
export const lineLocator =
  (name: string, lines: ArrayLike<number>): Dataset['locate'] =>
  (row) =>
    `${name}:${lines[row]}`;

/** Names a row by its position, counted from 0. `positions` has those of the rows that were kept. */
export const rowLocator =
  (name: string, positions?: ArrayLike<number>): Dataset['locate'] =>
  (row) =>
    `${name}, row ${positions ? positions[row] : row}`;

/** Runs a computation on a file, and ends the advice of its input errors with how the file was read. */
export function explainingFormat<T>(format: string | undefined, compute: () => T): T {
  try {
    return compute();
  } catch (error) {
    if (!format || !(error instanceof InstanceError)) throw error;
    const { where, problem, source, advice } = error;
    throw new InstanceError({ where, problem, source, advice: `${advice} ${format}`.trim() });
  }
}
