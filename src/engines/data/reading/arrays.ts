/** Reads a data set from arrays. */

import { formatValue, InstanceError } from '../../../common/errors.ts';
import { type Dataset, expectWithinLimit, isUsable, notANumber, rowLocator } from '../dataset.ts';
import type { DataMatrix } from '../matrix.ts';
import { identifiesRows } from './identifiers.ts';

/** A dense matrix whose rows follow each other in one array. */
export interface DenseRows {
  readonly data: ArrayLike<number>;
  readonly columns: number;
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
  readonly features: readonly ArrayLike<number>[] | DenseRows | SparseRows;
  /** n numbers. For the logistic loss: any two distinct numbers or strings. */
  readonly labels: ArrayLike<number | string>;
  /** n nonnegative numbers at any scale. Default: equal weights. */
  readonly weights?: ArrayLike<number>;
}

/**
 * Reads arrays as a data set, which shares the typed ones. Rows and columns are counted from 0 in messages.
 *
 * @throws {@link InstanceError} if the shapes disagree or an entry is not a finite number.
 */
export function datasetFromArrays(name: string, { features, labels, weights }: DataArrays): Dataset {
  const locate = rowLocator(name);
  if (typeof features !== 'object' || features === null || !(Array.isArray(features) || 'data' in features))
    throw new InstanceError({
      where: name,
      expected: '`text`, or `features` as a list of rows',
      received: formatValue(features),
    });
  const matrix =
    'indptr' in features
      ? sparseMatrix(name, features as SparseRows, locate)
      : 'data' in features
        ? flatMatrix(name, features, locate)
        : denseMatrix(name, features, locate);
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

function flatMatrix(name: string, { data, columns }: DenseRows, locate: Dataset['locate']): DataMatrix {
  const rows = data?.length === 0 ? 0 : data?.length / columns;
  if (!(Number.isInteger(rows) && Number.isInteger(columns) && columns >= 0))
    throw new InstanceError({ where: name, problem: '`data` and `columns` do not form a matrix' });
  expectWithinLimit(name, 'stored entries', data.length);
  for (let p = 0; p < data.length; p++)
    if (!isUsable(data[p])) throw notANumber(locate(Math.floor(p / columns)), `in column ${p % columns}`, data[p]);
  return { rows, columns, values: floats(data) };
}

const floats = (list: ArrayLike<number>): Float64Array =>
  list instanceof Float64Array ? list : Float64Array.from(list);
const integers = (list: ArrayLike<number>): Int32Array => (list instanceof Int32Array ? list : Int32Array.from(list));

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
  const sparse = { starts: integers(indptr), indices: integers(indices) };
  return { rows, columns, values: floats(data), sparse };
}
