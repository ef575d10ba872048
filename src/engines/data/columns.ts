/** Classifies the columns of a table as numbers, categories or identifiers, and encodes them as features. */

import { formatValue, InstanceError } from '../../common/errors.js';
import { plural } from '../../common/layout.js';
import { listed } from '../../common/suggestions.js';
import {
  type Dataset,
  expectWithinLimit,
  identifiesRows,
  isAscending,
  isUsable,
  NumberList,
  notANumber,
  parseNumber,
} from './dataset.js';

/** Each kind is also the name of the option that declares it. */
export const COLUMN_KINDS = ['numbers', 'categories', 'identifiers'] as const;
export type ColumnKind = (typeof COLUMN_KINDS)[number];

/** Two rows are too few to tell an identifier from a feature. */
const MIN_IDENTIFIERS = 3;
/** Text with more distinct values than this fraction of the rows may be identifiers with a few duplicates. */
const MAX_DISTINCT = 0.8;
/** Row numbers may skip this fraction of their values, because published data sets often have rows removed. */
const MAX_SKIPPED = 0.1;

/** The cells of one column, other than the labels and the weights. */
export class Column {
  private readonly list: NumberList;
  readonly codes = new Map<string, number>();
  private firstText?: { readonly cell: string; readonly where: string };
  private hasNumbers = false;
  /** The positions of the first and the last value among the rows of the file, counted from 0. */
  private firstRow = 0;
  private lastRow = 0;

  /**
   * @param mayBeIndex - Whether this is the unnamed first column, in which pandas and R write the row numbers.
   * @param capacity - The expected number of rows.
   */
  constructor(
    readonly name: string,
    readonly position: number,
    private readonly mayBeIndex: boolean,
    capacity: number,
    readonly declared?: ColumnKind,
  ) {
    this.list = new NumberList(capacity);
  }

  /** For each row: its number, or the code of its text. */
  get values(): Float64Array {
    return this.list.view();
  }

  /** @throws {@link InstanceError} if numbers and text are mixed, since the text may be a typing error. */
  add(cell: string, where: string, row: number): void {
    if (this.declared === 'identifiers') return;
    if (this.list.length === 0) this.firstRow = row;
    this.lastRow = row;
    const value = this.declared === 'categories' ? Number.NaN : parseNumber(cell);
    if (Number.isNaN(value) && this.declared !== 'numbers') {
      this.firstText ??= { cell, where };
      const code = this.codes.get(cell.trim()) ?? this.codes.size;
      this.codes.set(cell.trim(), code);
      this.list.push(code);
    } else {
      if (!isUsable(value)) this.reject(cell, where);
      this.hasNumbers = true;
      this.list.push(value);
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
    return (start === 0 || start === 1) && isAscending(values) && skipped <= MAX_SKIPPED * values.length;
  }
}

interface Feature {
  readonly name: string;
  readonly at: (row: number) => number;
}

/**
 * Builds the matrix of features, with dummy coding for categories. The first level in sorted order is the baseline,
 * because a full set of indicators would add up to the intercept. Without an intercept, the first category keeps all
 * its levels.
 */
export function encodeColumns(
  where: string,
  columns: readonly Column[],
  rows: number,
  hasIntercept: boolean,
): Pick<Dataset, 'matrix' | 'notes' | 'warnings'> & { readonly featureNames: readonly string[] } {
  const descriptions: Record<ColumnKind, string[]> = { numbers: [], categories: [], identifiers: [] };
  const kinds = columns.map((column) => column.classify(columns.length === 1));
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
  expectWithinLimit(
    where,
    'stored entries',
    rows * width,
    adviseOnSize(columns.filter((_, j) => kinds[j] === 'categories')),
  );
  const values = new Float64Array(rows * width);
  for (let i = 0; i < rows; i++) for (let j = 0; j < width; j++) values[i * width + j] = features[j].at(i);
  return {
    matrix: { rows, columns: width, values },
    featureNames: features.map(({ name }) => name),
    notes: describeKinds(descriptions),
    warnings: columns.flatMap((column, j) => identifierWarnings(column, kinds[j])),
  };
}

/** Only one-hot encoding can make a table larger than its file. */
function adviseOnSize(categories: readonly Column[]): string | undefined {
  const [largest] = categories.toSorted((a, b) => b.codes.size - a.codes.size);
  if (!largest) return undefined;
  const { name, codes, position } = largest;
  return `Column ${name} has ${codes.size} levels, each a feature. Leave it out with --identifiers ${position + 1}.`;
}

function describeKinds({ numbers, categories, identifiers }: Record<ColumnKind, string[]>): string[] {
  if (categories.length + identifiers.length === 0) return ['All features are read as numbers.'];
  const notes: string[] = [];
  if (numbers.length > 0) notes.push(`Columns of numbers: ${listed(numbers)}.`);
  if (categories.length > 0) notes.push(`Columns of categories, one-hot encoded: ${categories.join(', ')}.`);
  if (identifiers.length > 0) notes.push(`Columns of identifiers or row numbers, not used: ${identifiers.join(', ')}.`);
  return [...notes, 'Change this with --numbers, --categories or --identifiers.'];
}

/** Identifiers are only a guess: a column that was kept may be one, and a column that was left out may be a time. */
function identifierWarnings({ name, position, values, codes, declared }: Column, kind: ColumnKind): string[] {
  if (declared || kind === 'categories') return [];
  if (codes.size > 0) return [`Column ${name} has a different text in each row, and is left out.`];
  if (kind === 'identifiers')
    return [`Column ${name} numbers the rows, and is left out. If it is a feature, add --numbers ${position + 1}.`];
  if (!identifiesRows(values.length, (row) => values[row])) return [];
  return [
    `Column ${name} looks like row numbers or identifiers. If it is not a feature, add --identifiers ${position + 1}.`,
  ];
}
