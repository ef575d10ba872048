/** Decides whether the first line of a table is its header, by comparing each cell with the column below it. */

import { isMissingNumber, isNumeric, parseNumber } from './cells.ts';
import { usedWidth } from './lines.ts';

/**
 * A `name` is text above numbers. A `number` lies among those below, and an `outlier` far from them. Text above text is
 * `repeated` below, or `lonely` among texts that all repeat, or else `new`.
 */
type Cell = 'missing' | 'name' | 'number' | 'outlier' | 'repeated' | 'lonely' | 'new';

/** In fewer rows, a value too often stands out by chance. */
const MIN_ROWS = 10;
/** A shorter line 0, 1, 2 is as likely to be data. */
const MIN_NUMBERED = 4;

const isPosition = (cell: string): boolean => /^\d+$/.test(cell);
const magnitude = (cell: string): number => parseNumber(cell.replace(',', '.'));

function classify(cell: string, column: readonly string[]): Cell {
  const numbers = column.filter(isNumeric);
  const isAboveNumbers = 2 * numbers.length > column.length;
  if (cell === '' || (isMissingNumber(cell) && !column.includes(cell))) return 'missing';
  if (!isNumeric(cell) && isAboveNumbers) return 'name';
  if (isNumeric(cell) && (isAboveNumbers || column.length === 0)) {
    const sorted = numbers.map(magnitude).sort((a, b) => a - b);
    const distance = Math.max(sorted[0] - magnitude(cell), magnitude(cell) - sorted.at(-1)!);
    return sorted.length >= MIN_ROWS && distance > sorted.at(-1)! - sorted[0] ? 'outlier' : 'number';
  }
  if (column.includes(cell)) return 'repeated';
  const repeats = (text: string): boolean => column.indexOf(text) !== column.lastIndexOf(text);
  return column.length >= MIN_ROWS && column.every(repeats) ? 'lonely' : 'new';
}

/** Tests whether numbers ascend, apart from new starts at 0, which joining two data frames gives. */
function ascends(numbers: readonly number[]): boolean {
  const rises = numbers.filter((value, j) => value > numbers[j - 1]).length;
  return 2 * rises >= numbers.length && numbers.every((value, j) => j === 0 || value === 0 || value > numbers[j - 1]);
}

/**
 * Tests whether numbers are unlike the rows below, as the positions of selected or joined columns are: they are all
 * integers above columns without any, as in `7,2,9`, or they ascend where hardly any row does, as in `0,1,2,0`.
 */
function mayBeNames(
  cells: readonly string[],
  numeric: readonly number[],
  columns: readonly (readonly string[])[],
  rows: readonly (readonly string[])[],
): boolean {
  const decimals = numeric.filter((j) => !columns[j].some(isPosition)).flatMap((j) => columns[j]);
  const arePositions = numeric.every((j) => isPosition(cells[j]));
  if (arePositions && decimals.length >= MIN_ROWS) return true;
  const isAscending = (row: readonly string[]): boolean => ascends(numeric.map((j) => magnitude(row[j] ?? '')));
  if (!isAscending(cells) || numeric.length < MIN_NUMBERED || rows.length < MIN_ROWS) return false;
  return rows.filter(isAscending).length <= (arePositions ? rows.length / MIN_ROWS : 0);
}

/** Returns undefined if the line can be either. */
export function isHeader(line: readonly string[], rows: readonly (readonly string[])[]): boolean | undefined {
  const cells = line.map((cell) => cell.trim());
  const columns = cells.map((_, j) => rows.map((row) => row[j]?.trim() ?? '').filter((cell) => !isMissingNumber(cell)));
  const kinds = cells.map((cell, j) => classify(cell, columns[j]));
  const has = (...wanted: Cell[]): boolean => kinds.some((kind) => wanted.includes(kind));
  const numeric = [...cells.keys()].filter((j) => kinds[j] === 'number' || kinds[j] === 'outlier');
  if (numeric.length === 0) {
    if (has('name')) return true;
    return has('repeated') && has('new', 'lonely') ? undefined : has('new', 'lonely');
  }
  // pandas names a column without a name by its position.
  const isNumbered = numeric.every((j, count) => cells[j] === String(count) || cells[j] === String(j));
  if (has('name')) return isNumbered || undefined;
  const hasIndex = cells[0] === '' && columns[0].length > 0;
  if (!isNumbered || numeric.length === 1 || has('repeated')) {
    const outliers = kinds.filter((kind) => kind === 'outlier').length;
    if (has('lonely') || outliers > numeric.length / 2) return undefined;
    const isAligned = rows.some((row) => usedWidth(row) === usedWidth(cells));
    return isAligned && !has('repeated') && mayBeNames(cells, numeric, columns, rows) ? undefined : false;
  }
  const isUnlikeData = numeric.length >= MIN_NUMBERED && numeric.some((j) => !columns[j].includes(cells[j]));
  return isUnlikeData || hasIndex || has('lonely') || undefined;
}
