/** Formats text for a terminal: aligned columns, colors, wrapped lines and short numbers. */

import { nodeModule } from '../../api/node/modules.ts';
import { maxOf } from '../../common/arrays.ts';
import { fillLines } from '../../common/layout.ts';

type Align = 'left' | 'right';
type Paint = (text: string) => string;

/** A colored cell. The text is separate from its color, so that escape codes do not count toward the column width. */
export interface Painted {
  readonly text: string;
  readonly paint: Paint;
}
export type TableCell = string | Painted;

const textOf = (cell: TableCell): string => (typeof cell === 'string' ? cell : cell.text);

/** Formats a table without borders, with two spaces between columns. */
export function columns(
  header: readonly string[],
  rows: readonly (readonly TableCell[])[],
  align: readonly Align[],
): string {
  const all = [header.map((text): TableCell => ({ text, paint: bold })), ...rows];
  const widths = header.map((_, i) => maxOf(all.map((row) => textOf(row[i]).length)));
  const line = (row: readonly TableCell[]): string =>
    row
      .map((cell, i) => {
        const space = ' '.repeat(widths[i] - textOf(cell).length);
        const painted = typeof cell === 'string' ? cell : cell.paint(cell.text);
        if (align[i] === 'right') return space + painted;
        return i === row.length - 1 ? painted : painted + space;
      })
      .join('  ')
      .trimEnd();
  return all.map(line).join('\n');
}

/**
 * Colors are used only on a terminal, and only if NO_COLOR is not set. `styleText` alone would obey the FORCE_COLOR of
 * Jupyter, and color the reports that Python returns.
 */
const styled = process.stdout.isTTY && !process.env.NO_COLOR;
const style =
  (format: string): Paint =>
  (text) =>
    styled ? nodeModule('util').styleText(format, text) : text;
export const bold = style('bold');
export const dim = style('dim');
export const red = style('red');
export const green = style('green');
export const yellow = style('yellow');

/** Wraps text at spaces, and indents each line. */
export function wrapped(text: string, width: number, indent: string): string {
  return fillLines(text.trim().split(/\s+/), width - indent.length)
    .map((line) => indent + line)
    .join('\n');
}

/** Formats a number compactly, as in 0.99999, 1.02 or 3.9e4. */
export function shortNumber(x: number | null, digits = 5): string {
  if (x === null || Number.isNaN(x)) return '-';
  if (x >= Number.MAX_VALUE) return 'inf';
  const rounded = Number(x.toPrecision(digits));
  const plain = String(rounded);
  return plain.length <= digits + 5 ? plain : rounded.toExponential(digits - 2).replace('e+', 'e');
}
