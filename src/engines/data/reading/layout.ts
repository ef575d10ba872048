/**
 * Decides once how a CSV file is laid out: its delimiter, its decimal mark, its header, and where its rows start. Take
 *
 *     Survey of 2024;;;
 *     ;size;kind;
 *     0;1,5;a;
 *     1;2,25;b;
 *
 * The semicolon splits the most lines into the same number of fields, and the fourth field is always empty. Line 1
 * fills too few cells to be part of the table. Line 2 has a name above a column of numbers, so it is the header. And
 * `1,5` cannot be a number with thousands, so the comma is the decimal mark.
 *
 * Whatever the file leaves open is an error that names an option. csv.ts then holds every line to this one layout.
 */

import { abridge, formatValue, InstanceError } from '../../../common/errors.ts';
import { plural } from '../../../common/layout.ts';
import { type DecimalMark, type Delimiter, isNumeric, isText } from './cells.ts';
import { isHeader } from './header.ts';
import {
  bestSample,
  describeDelimiter,
  evenRows,
  isFilled,
  type Line,
  type Sample,
  sampleWith,
  usedWidth,
} from './lines.ts';
import { commentMayBeRow, expectOneDelimiter, mayBeTitle, misfit, type RowShape, startsWithText } from './remarks.ts';

export interface LayoutOptions {
  /** Whether the first line of the table has the names of the columns. Default: the content decides. */
  readonly header?: boolean;
  /** The character between the fields. Default: the content decides. */
  readonly delimiter?: Delimiter;
  /** The decimal mark. Default: the content decides. */
  readonly decimal?: DecimalMark;
  /** Lines that are not part of the table, counted from 1. */
  readonly skipLines?: readonly number[];
}

export interface Layout extends RowShape {
  readonly decimal: DecimalMark;
  /** Its names may be empty, or end before the empty fields. */
  readonly header?: Line;
  /** The data are the lines from the number `start` on. A title above the table ends in the line `titleEnd`. */
  readonly start: number;
  readonly titleEnd?: number;
}

function shapeOf(sample: Sample): RowShape {
  const { delimiter, lines, width } = sample;
  const fields = Array.from({ length: width }, (_, j) => j).filter((j) =>
    lines.some(({ cells, isComment }) => cells.length === width && !isComment && isFilled(cells[j])),
  );
  // The first row may be the header. Comments count if there is no other row.
  const even = evenRows(sample);
  const rows = even.length > 1 ? even.slice(1) : lines.filter(({ cells }) => cells.length === width).slice(-1);
  const count = (j: number, test: (cell: string) => boolean): number =>
    rows.filter(({ cells }) => test(cells[j].trim())).length;
  const numberFields = fields.filter((j) => count(j, isNumeric) > count(j, isText) && (j > 0 || !rows[0].isComment));
  return { delimiter, width, fields, numberFields };
}

/** @throws {@link InstanceError} if the header, a line above it or the decimal mark is ambiguous. */
export function findLayout(text: string, name: string, options: LayoutOptions): Layout {
  const sample = options.delimiter ? sampleWith(text, options.delimiter) : bestSample(text);
  const { delimiter, lines } = sample;
  const shape = shapeOf(sample);
  const rows = evenRows(sample);
  const index = lines.findIndex((line) => !mayBeTitle(line, shape));
  const position = Math.max(0, index);
  const first = lines[position] ?? { cells: [], number: 1, isComment: false };
  const below = (line: Line) => rows.filter(({ number }) => number > line.number).map(({ cells }) => cells);
  const vote = isHeader(first.cells, below(first));
  const above = vote !== true && position > 0 && asHeader(lines[position - 1], shape.fields);
  const isAbove = above && options.header !== false && (options.header ?? isHeader(above.cells, below(above)));
  const titles = lines.slice(0, position - Number(Boolean(isAbove)));
  for (const title of titles) if (!title.isComment) expectOneDelimiter(name, title, shape);
  const isFirst = !isAbove && (options.header ?? vote);
  const isKnownHeader = isAbove || vote === true || (isFirst && vote === undefined);
  if (!isKnownHeader && titles.length > 0) expectTitle(name, titles.at(-1)!, first, shape, options.header);
  if (isFirst === undefined)
    throw new InstanceError({
      where: `${name}:${first.number}`,
      problem: `this line can be the header or a row of data, with the delimiter ${describeDelimiter(delimiter)}`,
      source: abridge(first.cells.join(delimiter), 80),
      advice: 'Add --header or --no-header.',
    });
  const header = isAbove ? above : isFirst ? first : undefined;
  // Without a header, a comment above the first row can be a row as well.
  const start = (header ? undefined : titles.find((line) => line.isComment && commentMayBeRow(line, shape))) ?? first;
  return {
    ...shape,
    decimal: options.decimal ?? findDecimalMark(text, name, delimiter),
    header,
    start: start.number + Number(isFirst),
    titleEnd: titles.findLast(({ number }) => number < start.number)?.number,
  };
}

/** @throws {@link InstanceError} if the line above the first row may be a header or a row that does not fit. */
function expectTitle(name: string, title: Line, first: Line, shape: RowShape, hasHeader?: boolean): void {
  if (title.isComment) return;
  const mayBeHeader = hasHeader ?? title.cells.filter(isFilled).length > 1;
  const mayBeRow = startsWithText(shape) && title.number + 1 === first.number;
  if (!mayBeHeader && !mayBeRow) return;
  const problem = `this line has ${plural(usedWidth(title.cells), 'field')}, but the rows have ${shape.fields.length}, with the delimiter ${describeDelimiter(shape.delimiter)}`;
  throw misfit(name, title, shape, problem, 'Look for decimal commas without quotes, or for a lost column.');
}

/** Aligns a remark with the filled columns, if it has a name for each. R writes none for its row names. */
function asHeader(line: Line, columns: readonly number[]): Line | undefined {
  const lacking = columns.at(-1)! + 1 - usedWidth(line.cells);
  if (2 * line.cells.filter(isFilled).length <= columns.length) return undefined;
  return lacking === 0 ? line : lacking === 1 && !line.isComment ? { ...line, cells: ['', ...line.cells] } : undefined;
}

/** A number such as 1,234 may have three decimals or a separator of thousands. Any other number shows the mark. */
function findDecimalMark(text: string, name: string, delimiter: Delimiter): DecimalMark {
  const find = (mark: DecimalMark, unless = ''): RegExpExecArray | null => {
    const edge = mark === delimiter ? '"' : `[\\n\\t"${delimiter}]|^|$`;
    const number = `[-+−]?(?!${unless || '$'})\\d*\\${mark === '.' ? '.' : 'x2c'}\\d+(?:e[-+]?\\d+)?`;
    const isPossible = text.includes(mark) && (mark !== delimiter || text.includes('"'));
    return isPossible ? new RegExp(`(?:${edge}) *(${number}) *(?=${edge})`, 'i').exec(text) : null;
  };
  const certain = (['.', ','] as const).find((mark) => find(mark, '[1-9]\\d{0,2}[.,]\\d{3}(?![\\de])'));
  // Where points separate thousands, the comma is the decimal mark, and spreadsheets write semicolons or tabs.
  const open = certain ? null : (find(',') ?? ([';', '\t'].includes(delimiter) ? find('.') : null));
  if (!open) return certain ?? '.';
  const mark = open[1].includes(',') ? ',' : '.';
  throw new InstanceError({
    where: `${name}:${text.slice(0, open.index + 1).split('\n').length}`,
    problem: `${formatValue(open[1])} can have a decimal mark or a separator of thousands, with the delimiter ${describeDelimiter(delimiter)}`,
    advice: `For a decimal mark, add --decimal "${mark}". Otherwise write the numbers without separators.`,
  });
}

/** Describes a layout in one sentence, such as 'Read with the delimiter ";", decimal commas and no header.' */
export function describeLayout({ delimiter, decimal, header, titleEnd }: Layout): string {
  const marks = `the delimiter ${describeDelimiter(delimiter)}${decimal === ',' ? ', decimal commas' : ''}`;
  const title = titleEnd ? `, below a title that ends in line ${titleEnd}` : '';
  return `Read with ${marks} and ${header ? `line ${header.number} as the header` : 'no header'}${title}.`;
}
