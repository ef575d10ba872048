/** Rows with labels, the limits on their size, and their validation. */

import { formatValue, InstanceError } from '../../common/errors.js';
import type { DataMatrix } from './matrix.js';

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
  /** What was assumed while reading, in sentences. */
  readonly notes: readonly string[];
  /** Columns that may have been misread, in sentences. */
  readonly warnings?: readonly string[];
}

/** A matrix in compressed sparse row form, with the field names of SciPy. Indices start at 0 and ascend in each row. */
export interface SparseRows {
  readonly data: ArrayLike<number>;
  readonly indices: ArrayLike<number>;
  readonly indptr: ArrayLike<number>;
  readonly columns: number;
}

export interface DataArrays {
  /** n rows of d numbers each. */
  readonly features: readonly ArrayLike<number>[] | SparseRows;
  /** n numbers. For the logistic loss: any two distinct numbers or strings. */
  readonly labels: ArrayLike<number | string>;
  /** n nonnegative numbers at any scale. Default: equal weights. */
  readonly weights?: ArrayLike<number>;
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

/** Parses a decimal number; any other text gives NaN. */
export function parseNumber(text: string): number {
  const value = Number(text);
  // Number() alone reads '' as 0 and '0x1f' as 31, and parseFloat() alone reads '1.5kg' as 1.5.
  return !Number.isInteger(value) || value === Number.parseFloat(text) ? value : Number.NaN;
}

export function notANumber(where: string, what: string, value: unknown, advice?: string): InstanceError {
  const received = typeof value === 'number' ? String(value) : formatValue(value);
  const isLarge = Math.abs(Number(value)) > MAX_MAGNITUDE;
  const expected = `a number ${isLarge ? `of magnitude at most ${MAX_MAGNITUDE} ` : ''}${what}`;
  return new InstanceError({ where, expected, received, advice: isLarge ? undefined : advice });
}

/** With fewer rows, a feature too often looks like row numbers by chance. */
const MIN_NUMBERED_ROWS = 10;
/** Distinct values are suspect if random integers in their range would have this many repetitions. */
const EXPECTED_REPETITIONS = 3;
/** Integers from this size on are more often codes than counts. */
const SMALLEST_CODE = 1e5;

/** Tests for distinct integers that ascend like row numbers, are too dense to differ by chance, or are long codes. */
export function identifiesRows(rows: number, at: (row: number) => number): boolean {
  if (rows < MIN_NUMBERED_ROWS) return false;
  for (let row = 0; row < rows; row++)
    if (!Number.isInteger(at(row)) || (row > 0 && at(row) === at(row - 1))) return false;
  const values = new Float64Array(rows).map((_, row) => at(row));
  if (isAscending(values)) return true;
  values.sort();
  const repetitions = rows ** 2 / (2 * (values[rows - 1] - values[0]));
  return isAscending(values) && (repetitions >= EXPECTED_REPETITIONS || values[rows >> 1] >= SMALLEST_CODE);
}

export const isAscending = (values: Float64Array): boolean =>
  values.every((value, i) => i === 0 || value > values[i - 1]);

/** A growing list of numbers in a typed array. */
export class NumberList {
  private items: Float64Array;
  length = 0;

  constructor(capacity = 1024) {
    this.items = new Float64Array(capacity);
  }

  push(value: number): void {
    if (this.length === this.items.length) {
      const larger = new Float64Array(2 * this.length);
      larger.set(this.items);
      this.items = larger;
    }
    this.items[this.length++] = value;
  }

  view(): Float64Array {
    return this.items.subarray(0, this.length);
  }
}

/**
 * Copies arrays into a data set. Rows and columns are counted from 0 in messages.
 *
 * @throws {@link InstanceError} if the shapes disagree or an entry is not a finite number.
 */
export function datasetFromArrays(name: string, { features, labels, weights }: DataArrays): Dataset {
  const locate = (row: number): string => `${name}, row ${row}`;
  if (typeof features !== 'object' || features === null || !(Array.isArray(features) || 'indptr' in features))
    throw new InstanceError({
      where: name,
      expected: '`text`, or `features` as a list of rows',
      received: formatValue(features),
    });
  const matrix = 'indptr' in features ? sparseMatrix(name, features, locate) : denseMatrix(name, features, locate);
  for (const [field, list] of Object.entries({ labels, ...(weights && { weights }) }))
    if (list?.length !== matrix.rows)
      throw new InstanceError({
        where: name,
        problem: `there are ${matrix.rows} rows, but ${list?.length ?? 'no'} ${field}`,
      });
  return {
    name,
    matrix,
    locate,
    columnName: String,
    notes: [],
    warnings: matrix.sparse ? [] : rowNumberWarnings(matrix),
    labels: Array.from(labels),
    weights: weights && Array.from(weights),
  };
}

function rowNumberWarnings({ rows, columns, values }: DataMatrix): string[] {
  return Array.from({ length: columns }, (_, j) => j)
    .filter((j) => identifiesRows(rows, (row) => values[row * columns + j]))
    .map(
      (j) => `Column ${j}, counted from 0, looks like row numbers or identifiers. If it is not a feature, remove it.`,
    );
}

function denseMatrix(name: string, features: readonly ArrayLike<number>[], locate: Dataset['locate']): DataMatrix {
  const rows = features.length;
  const columns = features[0]?.length ?? 0;
  expectWithinLimit(name, 'stored entries', rows * columns);
  const values = new Float64Array(rows * columns);
  for (const [i, row] of features.entries()) {
    if (row?.length !== columns)
      throw new InstanceError({
        where: locate(i),
        expected: `a list of ${columns} features`,
        received: formatValue(row),
      });
    for (let j = 0; j < columns; j++) if (!isUsable(row[j])) throw notANumber(locate(i), `in column ${j}`, row[j]);
    values.set(row, i * columns);
  }
  return { rows, columns, values };
}

function sparseMatrix(name: string, features: SparseRows, locate: Dataset['locate']): DataMatrix {
  const { data, indices, indptr, columns } = features;
  const rows = indptr.length - 1;
  const isOffset = (start: number, i: number): boolean => Number.isInteger(start) && start >= (indptr[i - 1] ?? 0);
  const isConsistent = indptr[0] === 0 && indptr[rows] === data?.length && indices?.length === data.length;
  if (!isConsistent || !Array.from(indptr).every(isOffset) || !Number.isInteger(columns))
    throw new InstanceError({
      where: name,
      problem: '`data`, `indices`, `indptr` and `columns` do not form a sparse matrix',
    });
  expectWithinLimit(name, 'stored entries', data.length);
  for (let i = 0; i < rows; i++)
    for (let p = indptr[i], previous = -1; p < indptr[i + 1]; previous = indices[p++]) {
      if (!(Number.isInteger(indices[p]) && indices[p] > previous && indices[p] < columns))
        throw new InstanceError({
          where: locate(i),
          expected: `ascending column indices below ${columns}`,
          received: formatValue(indices[p]),
        });
      if (!isUsable(data[p])) throw notANumber(locate(i), `in column ${indices[p]}`, data[p]);
    }
  const sparse = { starts: Int32Array.from(indptr), indices: Int32Array.from(indices) };
  return { rows, columns, values: Float64Array.from(data), sparse };
}
