/** Splits a CSV file into records, and chooses its delimiter. */

import Papa from 'papaparse';
import { InstanceError } from '../../../common/errors.ts';
import { DELIMITERS, type Delimiter, isNumeric } from './cells.ts';

/** A record of the file. A comment starts with {@link COMMENT}, which is not part of its cells. */
export interface Line {
  readonly cells: readonly string[];
  readonly number: number;
  readonly isComment: boolean;
}

export const COMMENT = '# ';

/** The first records of a file. `count` of them have the most common number of fields, which is `width`. */
export interface Sample {
  readonly delimiter: Delimiter;
  readonly lines: readonly Line[];
  readonly width: number;
  readonly count: number;
}

/** A sample has at most so many records, and fewer if they are long. */
const SAMPLE = { most: 1000, least: 30, cells: 20_000 };

export const isFilled = (cell: string): boolean => cell.trim() !== '';
/** The number of fields without the empty ones at the end. */
export const usedWidth = (cells: readonly string[]): number => cells.findLastIndex(isFilled) + 1;

/**
 * Visits the records that are not blank, until `visit` returns true. All lines of the text must end in `\n`. The
 * delimiter ' ' stands for any run of spaces and tabs.
 */
export function forEachLine(text: string, delimiter: Delimiter, visit: (line: Line, error?: string) => unknown): void {
  let number = 1;
  let position = 0;
  Papa.parse<string[]>(delimiter === ' ' ? text.replaceAll('\t', ' ') : text, {
    delimiter,
    newline: '\n',
    // The fast mode would hold all lines at once.
    fastMode: false,
    step({ data, errors, meta }, parser) {
      const isComment = text.startsWith(COMMENT, position);
      if (isComment) data[0] = data[0].slice(COMMENT.length);
      const cells = delimiter === ' ' ? data.filter(Boolean) : data;
      if (cells.some(isFilled) && visit({ cells, number, isComment }, errors[0]?.message) === true) parser.abort();
      for (let at = text.indexOf('\n', position); at >= 0 && at < meta.cursor; at = text.indexOf('\n', at + 1))
        number++;
      position = meta.cursor;
    },
  });
}

export function sampleWith(text: string, delimiter: Delimiter): Sample {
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

/** The records with the most common number of fields. */
export const evenRows = ({ lines, width }: Sample): Line[] =>
  lines.filter(({ cells, isComment }) => cells.length === width && !isComment);

/**
 * Samples with the delimiter that splits the most lines evenly. Spaces also occur inside cells. So they are the
 * delimiter only if nothing else is, or if they stand between numbers, as in `0,5 1,25` and `0.5 1.25<tab>7`.
 */
export function bestSample(text: string): Sample {
  const marks = DELIMITERS.filter((delimiter) => delimiter !== ' ' && text.includes(delimiter));
  const [best] = marks.map((delimiter) => sampleWith(text, delimiter)).sort((a, b) => b.count - a.count);
  const isSplit = best?.count > 0;
  if (isSplit && !evenRows(best).some(({ cells }) => cells.some(hasSpacedNumbers))) return best;
  const bySpaces = sampleWith(text, ' ');
  if (!isSplit) return bySpaces.count > 0 ? bySpaces : sampleWith(text, ',');
  const isEven = 2 * bySpaces.count > bySpaces.lines.length;
  return isEven && numbersPerRow(bySpaces) >= numbersPerRow(best) + 0.5 ? bySpaces : best;
}

const hasSpacedNumbers = (cell: string): boolean => /\d +[-+]?\.?\d/.test(cell) && !isNumeric(cell.trim());

function numbersPerRow(sample: Sample): number {
  const numbers = evenRows(sample).flatMap(({ cells }) => cells.filter((cell) => isNumeric(cell.trim())));
  return numbers.length / sample.count;
}

export const describeDelimiter = (delimiter: Delimiter): string =>
  delimiter === '\t' ? 'tab' : delimiter === ' ' ? 'space' : `"${delimiter}"`;

/** Empties the lines with these numbers, so that the others keep theirs. */
export function withoutLines(text: string, numbers: readonly number[]): string {
  if (numbers.length === 0) return text;
  const lines = text.split('\n');
  const count = lines.length - Number(lines.at(-1) === '');
  for (const number of numbers) {
    if (number > count)
      throw new InstanceError({ where: '--skip-lines', problem: `the file has no line ${number}, only ${count}` });
    lines[number - 1] = '';
  }
  return lines.join('\n');
}
