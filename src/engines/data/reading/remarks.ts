/**
 * Tells the titles, notes and comments of a CSV file from its rows. A line is skipped only if it cannot be a row. Below
 *
 *     kind,size,y
 *     a,1.5,2
 *
 * the line `Source: our survey` is a note if an empty line comes first. Without one it could be a row that was cut off,
 * since the rows start with text. `b;2.5;3` is a row with another delimiter, and `# 1,2.5,3` may have the level `# 1`.
 */

import { abridge, InstanceError } from '../../../common/errors.ts';
import { DELIMITERS, type Delimiter, isNumeric, isText } from './cells.ts';
import { describeDelimiter, isFilled, type Line, usedWidth } from './lines.ts';

/** What the rows of a table look like. */
export interface RowShape {
  readonly delimiter: Delimiter;
  /** The number of fields in a row, including empty ones at its end. */
  readonly width: number;
  /** The positions of the fields that are not always empty. They are the columns of the table. */
  readonly fields: readonly number[];
  /** The positions of the fields that mostly have numbers. */
  readonly numberFields: readonly number[];
}

export const startsWithText = ({ fields, numberFields }: RowShape): boolean => numberFields[0] !== fields[0];

/**
 * Tests whether a line starts with text, and has too few cells for a row, or mostly words in another number of fields.
 */
export function mayBeTitle({ cells, isComment }: Line, { width, fields }: RowShape): boolean {
  const filled = cells.filter(isFilled);
  const spansTable = cells.length === width && filled.length > 1 && isFilled(cells[fields.at(-1)!]);
  const isShort = !spansTable && 2 * filled.length <= fields.length;
  const isProse = cells.length !== width && 2 * filled.filter(isText).length > filled.length;
  return isComment || (isText(filled[0]) && (isShort || isProse));
}

/** Tests whether a line below the table has only one text, and is no row with another delimiter. */
export const mayBeNote = (line: Line, shape: RowShape): boolean =>
  shape.width > 1 && usedWidth(line.cells) === 1 && isText(line.cells[0]) && !otherDelimiter(line, shape);

/** Tests whether a comment is a row if its first field is a text that starts with `# `. */
export const commentMayBeRow = ({ cells }: Line, shape: RowShape): boolean =>
  shape.delimiter !== ' ' &&
  cells.length === shape.width &&
  startsWithText(shape) &&
  shape.numberFields.every((j) => !isText(cells[j]));

/** Returns another delimiter with which the line has about the fields of a row, and at least its numbers. */
export function otherDelimiter({ cells }: Line, { delimiter, fields, numberFields }: RowShape): Delimiter | undefined {
  const text = cells.slice(0, usedWidth(cells)).join(delimiter);
  return DELIMITERS.find((other) => {
    const parts = text.split(other).filter((part) => other !== ' ' || part !== '');
    const values = parts.filter((part) => !isText(part));
    const hasNumbers = values.length >= numberFields.length && (other !== ' ' || values.filter(isNumeric).length > 1);
    return other !== delimiter && parts.length > 1 && parts.length >= fields.length && hasNumbers;
  });
}

/**
 * Describes a line that is neither a row nor certainly a remark. `remedy` is for the case that it belongs to the table.
 */
export function misfit(name: string, line: Line, shape: RowShape, problem: string, remedy: string): InstanceError {
  return new InstanceError({
    where: `${name}:${line.number}`,
    problem,
    source: abridge(line.cells.join(shape.delimiter), 80),
    advice: `${remedy} If the line is not part of the table, add --skip-lines ${line.number}.`,
  });
}

/** @throws {@link InstanceError} if the line is a row with another delimiter. */
export function expectOneDelimiter(name: string, line: Line, shape: RowShape): void {
  const other = otherDelimiter(line, shape);
  if (!other) return;
  const problem = `this line has the delimiter ${describeDelimiter(other)}, but other rows have ${describeDelimiter(shape.delimiter)}`;
  throw misfit(name, line, shape, problem, 'Save all rows with one delimiter.');
}
