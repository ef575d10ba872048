/** Reads a data frame, whose columns have types. */

import { InstanceError } from '../../../common/errors.ts';
import { type Dataset, expectWithinLimit, rowLocator } from '../dataset.ts';
import { parseCell } from './cells.ts';
import type { Column } from './columns.ts';
import { findRoles, type TableOptions } from './roles.ts';
import { datasetFromTable } from './table.ts';

/**
 * A column has `numbers`, of which NaN is missing, or for each row the position of its text, of which -1 is missing.
 */
export type FrameColumn = { readonly name: string } & (
  | { readonly numbers: ArrayLike<number> }
  | { readonly texts: readonly string[]; readonly codes: ArrayLike<number>; readonly isCategory?: boolean }
);

/** @throws {@link InstanceError} as for a file. Rows are counted from 0 in messages. */
export function datasetFromFrame(
  name: string,
  frame: readonly FrameColumn[],
  options: TableOptions & { readonly intercept?: boolean },
): Dataset {
  const lengths = frame.map((column) => ('numbers' in column ? column.numbers : column.codes)?.length);
  const [rows = 0] = lengths;
  if (lengths.some((length) => length !== rows))
    throw new InstanceError({ where: name, problem: 'the columns differ in length' });
  expectWithinLimit(name, 'rows', rows);
  expectWithinLimit(name, 'stored entries', rows * (frame.length - 1));
  const roles = findRoles(
    name,
    frame.map((column) => column.name),
    options,
  );
  const columns = roles.columns.map((role, j) => ({ ...role, ...readColumn(frame[j], role.declared) }));
  return datasetFromTable({ ...roles, name, columns, rows, locator: (kept) => rowLocator(name, kept) }, options);
}

type Cells = Pick<Column, 'numbers' | 'codes' | 'texts' | 'declared' | 'isLiteral'>;

/** Strings of equally many digits, such as postal codes, are no numbers. */
const areCodes = (texts: readonly string[]): boolean =>
  texts.every((text) => /^\d{3,}$/.test(text) && text.length === texts[0].length);

/** Only a declaration converts between numbers and text. */
function readColumn(column: FrameColumn, declared: Column['declared']): Cells {
  if ('numbers' in column) {
    const numbers = column.numbers instanceof Float64Array ? column.numbers : Float64Array.from(column.numbers);
    if (declared !== 'categories') return { numbers, texts: [] };
    const levels = new Map([...new Set(numbers)].filter((x) => !Number.isNaN(x)).map((x, code) => [x, code]));
    const codes = Int32Array.from(numbers, (x) => levels.get(x) ?? -1);
    return readColumn({ name: column.name, texts: [...levels.keys()].map(String), codes }, declared);
  }
  const { texts, isCategory } = column;
  const codes = Int32Array.from(column.codes);
  const parsed = texts.map((text) => (declared === 'numbers' ? parseCell(text, '.') : Number.NaN));
  const numbers = new Float64Array(codes.length).map((_, row) => parsed[codes[row]] ?? Number.NaN);
  const isCoded = areCodes(texts) && texts.length < codes.length;
  return {
    numbers,
    codes: codes.map((code, row) => (Number.isNaN(numbers[row]) ? code : -1)),
    texts,
    declared: declared ?? (isCategory || isCoded ? 'categories' : undefined),
    isLiteral: isCategory,
  };
}
