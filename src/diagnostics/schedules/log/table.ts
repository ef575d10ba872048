import { IS_NUMBER } from './cells.js';
import { type LogLine, type LogRecord, unnamed } from './record.js';

/** A heading stands among the first lines. */
const HEADING_WITHIN = 20;

/** Lines of cells below a heading, or nothing but numbers. */
export function tableOf(lines: readonly LogLine[], separator: string): LogRecord[] | undefined {
  const cells = ([, text]: LogLine): string[] => cellsOf(text, separator);
  const top = lines.slice(0, HEADING_WITHIN).map(cells);
  const heading = top.findIndex((names, i) => {
    const next = top[i + 1] ?? [];
    const isRow = separator === ' ' ? next.every(isNumber) : next.some(isNumber);
    return next.length === names.length && isRow && !names.some(isNumber);
  });
  if (heading >= 0)
    return lines.slice(heading + 1).flatMap((line) => {
      // A run that goes on may write it again.
      if (line[1] === lines[heading][1]) return [];
      const row = cells(line);
      return [{ at: `line ${line[0]}`, fields: new Map(top[heading].map((name, i) => [name, row[i]])) }];
    });
  if (!top.every((row) => row.every(isNumber))) return undefined;
  const rows = unnamed(lines.map(cells));
  return rows.map((fields, i) => ({ at: `line ${lines[i][0]}`, fields: new Map(fields) }));
}

const isNumber = (cell: string): boolean => IS_NUMBER.test(cell);

function cellsOf(line: string, separator: string): string[] {
  if (separator === ' ') return line.trim().split(/\s+/);
  if (!line.includes('"')) return line.split(separator).map((cell) => cell.trim());
  const cell = new RegExp(`[${separator}] *("(?:[^"]|"")*"|[^${separator}]*)`, 'g');
  return [...(separator + line).matchAll(cell)].map(([, text]) => text.replace(/^"(.*)"$/, '$1').trim());
}
