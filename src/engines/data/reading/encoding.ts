/** Encodes the columns of a table as the matrix of features. */

import { formatValue } from '../../../common/errors.ts';
import { plural } from '../../../common/layout.ts';
import { listed } from '../../../common/suggestions.ts';
import { expectWithinLimit } from '../dataset.ts';
import type { DataMatrix } from '../matrix.ts';
import type { Column, ColumnKind } from './columns.ts';

/** A column of numbers is the feature `first`. In a category, `features` has that of each text, or -1. */
interface Encoded {
  readonly column: Column;
  readonly first: number;
  readonly features?: Int32Array;
}

/**
 * Builds the matrix of features, with dummy coding for categories. The first level in sorted order is the baseline,
 * because a full set of indicators would add up to the intercept. Without an intercept, the first category keeps all
 * its levels.
 */
export function encodeColumns(
  where: string,
  columns: readonly (Column & { readonly kind: ColumnKind })[],
  rows: number,
  hasIntercept: boolean,
): { matrix: DataMatrix; featureNames: string[]; notes: string[] } {
  const descriptions: Record<ColumnKind, string[]> = { numbers: [], categories: [], identifiers: [] };
  const featureNames: string[] = [];
  const encoded = columns.flatMap((column): Encoded[] => {
    const { name, texts, kind } = column;
    const first = featureNames.length;
    if (kind !== 'categories') {
      descriptions[kind].push(name);
      if (kind === 'numbers') featureNames.push(name);
      return kind === 'numbers' ? [{ column, first }] : [];
    }
    const levels = [...texts.keys()].sort((a, b) => Number(texts[a] > texts[b]) - Number(texts[a] < texts[b]));
    const hasBaseline = hasIntercept || descriptions.categories.length > 0;
    const baseline = hasBaseline ? `, baseline ${formatValue(texts[levels.shift()!])}` : '';
    descriptions.categories.push(`${name} (${plural(texts.length, 'level')}${baseline})`);
    const features = new Int32Array(texts.length).fill(-1);
    for (const code of levels) features[code] = featureNames.push(`${name} = ${formatValue(texts[code])}`) - 1;
    return [{ column, first, features }];
  });
  const width = featureNames.length;
  const isSparse = width >= SPARSE_RATIO * encoded.length && width > 0;
  expectWithinLimit(where, 'stored entries', rows * (isSparse ? encoded.length : width));
  const matrix = isSparse ? sparseMatrix(encoded, rows, width) : denseMatrix(encoded, rows, width);
  return { matrix, featureNames, notes: describeKinds(descriptions) };
}

/** A sparse entry takes about this many times as long as a dense one. */
const SPARSE_RATIO = 3;

function denseMatrix(encoded: readonly Encoded[], rows: number, columns: number): DataMatrix {
  const values = new Float64Array(rows * columns);
  for (let i = 0; i < rows; i++)
    for (const { column, first, features } of encoded)
      if (!features) values[i * columns + first] = column.numbers[i];
      else if (features[column.codes![i]] >= 0) values[i * columns + features[column.codes![i]]] = 1;
  return { rows, columns, values };
}

function sparseMatrix(encoded: readonly Encoded[], rows: number, columns: number): DataMatrix {
  const values = new Float64Array(rows * encoded.length);
  const indices = new Int32Array(values.length);
  const starts = new Int32Array(rows + 1);
  let count = 0;
  for (let i = 0; i < rows; i++) {
    for (const { column, first, features } of encoded) {
      const feature = features ? features[column.codes![i]] : first;
      if (feature < 0) continue;
      indices[count] = feature;
      values[count++] = features ? 1 : column.numbers[i];
    }
    starts[i + 1] = count;
  }
  return { rows, columns, values: values.subarray(0, count), sparse: { starts, indices: indices.subarray(0, count) } };
}

function describeKinds({ numbers, categories, identifiers }: Record<ColumnKind, string[]>): string[] {
  if (categories.length + identifiers.length === 0) return ['All features are read as numbers.'];
  const notes: string[] = [];
  if (numbers.length > 0) notes.push(`Columns of numbers: ${listed(numbers)}.`);
  if (categories.length > 0) notes.push(`Columns of categories, one-hot encoded: ${categories.join(', ')}.`);
  if (identifiers.length > 0) notes.push(`Columns of identifiers or row numbers, not used: ${identifiers.join(', ')}.`);
  return [...notes, 'Change this with --numbers, --categories or --identifiers.'];
}
