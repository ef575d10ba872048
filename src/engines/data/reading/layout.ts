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

import Papa from 'papaparse';
import { abridge, formatValue, InstanceError } from '../../../common/errors.js';
import { DELIMITERS, type DecimalMark, type Delimiter, isMissingNumber, unitOf } from './cells.js';
import { isHeader } from './header.js';

export interface LayoutOptions {
  /** Whether the first line of the table has the names of the columns. Default: the content decides. */
  readonly header?: boolean;
  /** The character between the fields. Default: the content decides. */
  readonly delimiter?: Delimiter;
  /** The decimal mark. Default: the content decides. */
  readonly decimal?: DecimalMark;
}

/** A record of the file. A comment starts with `# `, which is not part of its cells. */
export interface Line {
  readonly cells: readonly string[];
  readonly number: number;
  readonly isComment: boolean;
}

export interface Layout {
  readonly delimiter: Delimiter;
  readonly decimal: DecimalMark;
  /** The number of fields in a row, including empty ones at its end. */
  readonly width: number;
  /** The positions of the fields that are not always empty. They are the columns of the table. */
  readonly fields: readonly number[];
  /** Its names may be empty, or end before the empty fields. */
  readonly header?: Line;
  /** The data are the lines from the number `start` on. A title above the table ends in the line `titleEnd`. */
  readonly start: number;
  readonly titleEnd?: number;
}

/** The delimiter and the header are chosen on the first records: at most so many, and fewer if they are long. */
const SAMPLE = { most: 1000, least: 30, cells: 20_000 };

const isFilled = (cell: string): boolean => cell.trim() !== '';
/** The number of fields without the empty ones at the end. */
const usedWidth = (cells: readonly string[]): number => cells.findLastIndex(isFilled) + 1;

/** Visits the records that are not blank, until `visit` returns true. All lines of the text must end in `\n`. */
export function forEachLine(text: string, delimiter: Delimiter, visit: (line: Line, error?: string) => unknown): void {
  let number = 1;
  let position = 0;
  Papa.parse<string[]>(text, {
    delimiter,
    newline: '\n',
    // The fast mode would hold all lines at once.
    fastMode: false,
    step({ data, errors, meta }, parser) {
      const isComment = text.startsWith('# ', position);
      if (isComment) data[0] = data[0].slice(2);
      const cells = delimiter === ' ' ? data.filter(Boolean) : data;
      if (cells.some(isFilled) && visit({ cells, number, isComment }, errors[0]?.message) === true) parser.abort();
      for (let at = text.indexOf('\n', position); at >= 0 && at < meta.cursor; at = text.indexOf('\n', at + 1))
        number++;
      position = meta.cursor;
    },
  });
}

/** Splits the first records, and counts those with the most common number of fields. */
function split(text: string, delimiter: Delimiter) {
  const lines: Line[] = [];
  forEachLine(text, delimiter, (line) => {
    const count = lines.push(line);
    return count >= SAMPLE.most || (count >= SAMPLE.least && count * line.cells.length >= SAMPLE.cells);
  });
  const counts = new Map<number, number>();
  for (const { cells, isComment } of lines)
    if (!isComment) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1);
  const commonestFirst = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)! || b - a);
  const width = commonestFirst.at(0) ?? 0;
  return { delimiter, lines, width, count: width > 1 ? counts.get(width)! : 0 };
}

/** Spaces also occur inside cells, so they are the delimiter only if nothing else is. */
function bestSplit(text: string): ReturnType<typeof split> {
  const splits = DELIMITERS.filter((delimiter) => delimiter !== ' ' && text.includes(delimiter)).map((delimiter) =>
    split(text, delimiter),
  );
  const [best] = splits.sort((a, b) => b.count - a.count);
  if (best?.count > 0) return best;
  const bySpaces = split(text, ' ');
  return bySpaces.count > 0 ? bySpaces : split(text, ',');
}

const isText = (cell: string): boolean => unitOf(cell.trim()) === undefined && !isMissingNumber(cell.trim());

/**
 * Tests whether a line starts with text, and has too few cells for a row, or mostly words in another number of fields.
 */
function isRemark({ cells, isComment }: Line, width: number, columns: number): boolean {
  const filled = cells.filter(isFilled);
  const isProse = cells.length !== width && 2 * filled.filter(isText).length > filled.length;
  return isComment || (isText(filled[0]) && (2 * filled.length <= columns || isProse));
}

/** Tests whether a line may be a note below the table. */
export const isFootnote = ({ cells, isComment }: Line, { width }: Layout): boolean =>
  isComment || (width > 1 && usedWidth(cells) === 1 && isText(cells[0]));

/** @throws {@link InstanceError} if the header or the decimal mark is ambiguous. */
export function findLayout(text: string, name: string, options: LayoutOptions): Layout {
  const { delimiter, lines, width } = options.delimiter ? split(text, options.delimiter) : bestSplit(text);
  const rows = lines.filter(({ cells, isComment }) => cells.length === width && !isComment);
  const columns = Array.from({ length: width }, (_, j) => j).filter((j) =>
    rows.some(({ cells }) => isFilled(cells[j])),
  );
  const index = lines.findIndex((line) => !isRemark(line, width, columns.length));
  const position = Math.max(0, index);
  const first = lines[position] ?? { cells: [], number: 1, isComment: false };
  const below = (line: Line) => rows.filter(({ number }) => number > line.number).map(({ cells }) => cells);
  const vote = isHeader(first.cells, below(first));
  const above = vote !== true && position > 0 && asHeader(lines[position - 1], columns);
  const isAbove = above && options.header !== false && (options.header ?? isHeader(above.cells, below(above)));
  const isFirst = !isAbove && (options.header ?? vote);
  if (isFirst === undefined)
    throw new InstanceError({
      where: `${name}:${first.number}`,
      problem: `this line can be the header or a row of data, with the delimiter ${describeDelimiter(delimiter)}`,
      source: abridge(first.cells.join(delimiter), 80),
      advice: 'Add --header or --no-header.',
    });
  return {
    delimiter,
    decimal: options.decimal ?? findDecimalMark(text, name, delimiter),
    width,
    fields: columns,
    header: isAbove ? above : isFirst ? first : undefined,
    start: first.number + Number(isFirst),
    titleEnd: lines[position - (isAbove ? 2 : 1)]?.number,
  };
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
    const edge = mark === delimiter ? '"' : `[\\n"${delimiter}]|^|$`;
    const number = `[-+−]?(?!${unless || '$'})\\d*\\${mark === '.' ? '.' : 'x2c'}\\d+(?:e[-+]?\\d+)?`;
    const isPossible = text.includes(mark) && (mark !== delimiter || text.includes('"'));
    return isPossible ? new RegExp(`(?:${edge}) *(${number}) *(?=${edge})`, 'i').exec(text) : null;
  };
  const certain = (['.', ','] as const).find((mark) => find(mark, '[1-9]\\d{0,2}[.,]\\d{3}(?![\\de])'));
  // Only the spreadsheets that write semicolons separate thousands by points.
  const open = certain ? null : (find(',') ?? (delimiter === ';' ? find('.') : null));
  if (!open) return certain ?? '.';
  const mark = open[1].includes(',') ? ',' : '.';
  throw new InstanceError({
    where: `${name}:${text.slice(0, open.index + 1).split('\n').length}`,
    problem: `${formatValue(open[1])} can have a decimal mark or a separator of thousands, with the delimiter ${describeDelimiter(delimiter)}`,
    advice: `For a decimal mark, add --decimal "${mark}". Otherwise write the numbers without separators.`,
  });
}

const describeDelimiter = (delimiter: Delimiter): string =>
  delimiter === '\t' ? 'tab' : delimiter === ' ' ? 'space' : `"${delimiter}"`;

/** Describes a layout in one sentence, such as 'Read with the delimiter ";", decimal commas and no header.' */
export function describeLayout({ delimiter, decimal, header, titleEnd }: Layout): string {
  const marks = `the delimiter ${describeDelimiter(delimiter)}${decimal === ',' ? ', decimal commas' : ''}`;
  const title = titleEnd ? `, below a title that ends in line ${titleEnd}` : '';
  return `Read with ${marks} and ${header ? `line ${header.number} as the header` : 'no header'}${title}.`;
}
