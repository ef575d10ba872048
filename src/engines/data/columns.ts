/** Classifies the columns of a table as numbers, categories or identifiers, and encodes them as features. */

import { formatValue, InstanceError } from '../../common/errors.js';
import { plural } from '../../common/layout.js';
import { listed } from '../../common/suggestions.js';
import { type Dataset, expectWithinLimit, isUsable, notANumber, parseNumber } from './dataset.js';

/** Each kind is also the name of the option that declares it. */
export const COLUMN_KINDS = ['numbers', 'categories', 'identifiers'] as const;
export type ColumnKind = (typeof COLUMN_KINDS)[number];

/** Two rows are too few to tell an identifier from a feature. */
const MIN_IDENTIFIERS = 3;
/** Row numbers may skip this fraction of their values, because published data sets often have rows removed. */
const MAX_SKIPPED = 0.1;
/** Text with more distinct values than this fraction of the rows may be identifiers with a few duplicates. */
const MAX_DISTINCT = 0.8;

/** The cells of one column, other than the labels and the weights. */
export class Column {
  /** For each row: its number, or the code of its text. */
  readonly values: number[] = [];
  readonly codes = new Map<string, number>();
  private firstText?: { readonly cell: string; readonly where: string };
  private hasNumbers = false;
  /** The positions of the first and the last value among the rows of the file, counted from 0. */
  private firstRow = 0;
  private lastRow = 0;

  /** @param mayBeIndex - Whether this is the unnamed first column, in which pandas and R write the row numbers. */
  constructor(
    readonly name: string,
    readonly position: number,
    private readonly mayBeIndex: boolean,
    readonly declared?: ColumnKind,
  ) {}

  /** @throws {@link InstanceError} if numbers and text are mixed, since the text may be a typing error. */
  add(cell: string, where: string, row: number): void {
    if (this.declared === 'identifiers') return;
    if (this.values.length === 0) this.firstRow = row;
    this.lastRow = row;
    const value = this.declared === 'categories' ? Number.NaN : parseNumber(cell);
    if (Number.isNaN(value) && this.declared !== 'numbers') {
      this.firstText ??= { cell, where };
      const code = this.codes.get(cell.trim()) ?? this.codes.size;
      this.codes.set(cell.trim(), code);
      this.values.push(code);
    } else {
      if (!isUsable(value)) this.reject(cell, where);
      this.hasNumbers = true;
      this.values.push(value);
    }
    if (this.firstText && this.hasNumbers) this.reject(this.firstText.cell, this.firstText.where);
  }

  private reject(cell: string, where: string): never {
    const advice = 'Correct the value, or name this column in --categories, --identifiers or --label.';
    throw notANumber(where, `in column ${this.name}`, cell, advice);
  }

  /**
   * @param isAlone - Whether this is the only candidate for a feature. Its values may then be 1, 2, 3, and so on.
   * @throws {@link InstanceError} if the column is text, and nearly all its values differ.
   */
  classify(isAlone: boolean): ColumnKind {
    const { declared, firstText, values } = this;
    if (declared) return declared;
    const isCandidate = firstText || (this.mayBeIndex && values.every(Number.isInteger));
    if (isCandidate && values.length >= MIN_IDENTIFIERS && new Set(values).size === values.length) return 'identifiers';
    if (!firstText) return !isAlone && this.numbersTheRows() ? 'identifiers' : 'numbers';
    if (values.length < MIN_IDENTIFIERS || this.codes.size <= MAX_DISTINCT * values.length) return 'categories';
    throw new InstanceError({
      where: firstText.where,
      problem: `column ${this.name} has ${this.codes.size} different texts in ${values.length} rows`,
      advice: `Leave it out with --identifiers ${this.position + 1}, or encode it with --categories ${this.position + 1}.`,
    });
  }

  /** Tests whether the values count the rows of the file from 0 or 1. */
  private numbersTheRows(): boolean {
    const { values, firstRow, lastRow } = this;
    if (values.length < MIN_IDENTIFIERS || !values.every(Number.isInteger)) return false;
    const start = values[0] - firstRow;
    const skipped = values[values.length - 1] - lastRow - start;
    const isIncreasing = values.every((value, i) => i === 0 || value > values[i - 1]);
    return (start === 0 || start === 1) && isIncreasing && skipped <= MAX_SKIPPED * values.length;
  }
}

interface Feature {
  readonly name: string;
  readonly at: (row: number) => number;
}

/**
 * Builds the matrix of features, with dummy coding for categories. The first level in sorted order is the baseline, because
 * a full set of indicators would add up to the intercept. Without an intercept, the first category keeps all its levels.
 */
export function encodeColumns(
  where: string,
  columns: readonly Column[],
  rows: number,
  hasIntercept: boolean,
): Pick<Dataset, 'matrix' | 'columnName' | 'notes'> {
  const descriptions: Record<ColumnKind, string[]> = { numbers: [], categories: [], identifiers: [] };
  const kinds = columns.map((column) => column.classify(columns.length === 1));
  const numerical = columns.filter((_, j) => kinds[j] === 'numbers');
  const features = columns.flatMap((column, j): Feature[] => {
    const { name, values, codes } = column;
    const kind = kinds[j];
    if (kind !== 'categories') {
      descriptions[kind].push(name);
      return kind === 'numbers' ? [{ name, at: (row) => values[row] }] : [];
    }
    const levels = [...codes.keys()].sort();
    const hasBaseline = hasIntercept || descriptions.categories.length > 0;
    const baseline = hasBaseline ? `, baseline ${formatValue(levels.shift())}` : '';
    descriptions.categories.push(`${name} (${plural(codes.size, 'level')}${baseline})`);
    return levels.map((level) => {
      const code = codes.get(level);
      return { name: `${name} = ${formatValue(level)}`, at: (row) => Number(values[row] === code) };
    });
  });
  const width = features.length;
  expectWithinLimit(where, 'stored entries', rows * width, 'Omit categories with many levels with --identifiers.');
  const values = new Float64Array(rows * width);
  for (const [j, { at }] of features.entries()) for (let i = 0; i < rows; i++) values[i * width + j] = at(i);
  return {
    matrix: { rows, columns: width, values },
    columnName: (j) => features[j].name,
    notes: [...describeKinds(descriptions), ...numerical.flatMap(counterNotes)],
  };
}

function describeKinds({ numbers, categories, identifiers }: Record<ColumnKind, string[]>): string[] {
  if (categories.length + identifiers.length === 0) return ['All features are read as numbers.'];
  const notes: string[] = [];
  if (numbers.length > 0) notes.push(`Columns of numbers: ${listed(numbers)}.`);
  if (categories.length > 0) notes.push(`Columns of categories, one-hot encoded: ${categories.join(', ')}.`);
  if (identifiers.length > 0) notes.push(`Columns of identifiers or row numbers, not used: ${identifiers.join(', ')}.`);
  return [...notes, 'Change this with --numbers, --categories or --identifiers.'];
}

/** Points out consecutive values that were kept because they may be a real feature, such as a year. */
function counterNotes(column: Column): string[] {
  const { name, position, values, declared } = column;
  const isCounter = values.length >= MIN_IDENTIFIERS && values.every((value, row) => value === values[0] + row);
  if (declared || !isCounter) return [];
  return [`Column ${name} counts the rows. If it is not a feature, add --identifiers ${position + 1}.`];
}
