/** Formats numbers and labeled rows for text reports: at most 100 columns and 6 significant digits. */

import { maxOf } from './arrays.ts';

export const COLUMNS = 100;
export const DIGITS = 6;

/** A formula or a command, which is never broken across lines. */
export interface Verbatim {
  readonly verbatim: string;
}

/** A label and its paragraphs. A row without paragraphs is not printed. */
export type LabeledRow = readonly [label: string, ...paragraphs: (string | Verbatim)[]];

/** Aligns the paragraphs of all rows in one column, to the right of their labels. */
export function formatRows(rows: readonly LabeledRow[], indent: number, columns = COLUMNS): string[] {
  const visible = rows.filter((row) => row.length > 1);
  const width = Math.max(0, maxOf(visible.map(([label]) => label.length))) + 2;
  return visible.flatMap(([label, ...paragraphs]) =>
    paragraphs
      .flatMap((text) => (typeof text === 'string' ? wrap(text, columns - indent - width) : [text.verbatim]))
      .map((line, i) => `${' '.repeat(indent)}${(i === 0 ? label : '').padEnd(width)}${line}`),
  );
}

/** Joins words to lines that are at most `width` wide. A word that is wider has its own line. */
export function fillLines(
  words: readonly string[],
  width: number,
  widthOf = (line: string): number => line.length,
): string[] {
  const lines: string[] = [];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && widthOf(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Breaks text at spaces, but not next to an equals sign. */
export const wrap = (text: string, width: number): string[] => fillLines(text.split(/(?<!=) (?![<>]?=)/), width);

/** Rounds to significant digits, without trailing zeros: 0.166667, 1.5e-7, 2e9. */
export function formatNumber(x: number, digits = DIGITS): string {
  if (Math.abs(x) >= Number.MAX_VALUE) return x > 0 ? 'infinity' : '-infinity';
  const rounded = Number(x.toPrecision(digits));
  const isExtreme = rounded !== 0 && (Math.abs(rounded) < 1e-4 || Math.abs(rounded) >= 10 ** DIGITS);
  return isExtreme ? rounded.toExponential().replace('e+', 'e') : String(rounded);
}

/** Formats measured/bound with 4 digits, or with 6 if it would otherwise look like 1. */
export function formatRatio(ratio: number): string {
  if (formatNumber(ratio) === '1') return '1.000';
  return formatNumber(ratio, formatNumber(ratio, 4) === '1' ? DIGITS : 4);
}

/** 'h = 1, L = 0.5' */
export function formatValues(values: Readonly<Record<string, number>>): string {
  return Object.entries(values)
    .map(([symbol, value]) => `${symbol} = ${formatNumber(value)}`)
    .join(', ');
}

export const formatCount = (count: number): string => count.toLocaleString('en');

/** '1 instance', '2,073 instances' */
export const plural = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

/** Joins groups of lines, with an empty line between those that are not empty. */
export function joinSections(sections: readonly (readonly string[])[]): string {
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** Writes an identifier such as testAccuracy or test_accuracy in words. */
export const inWords = (identifier: string): string =>
  identifier
    .replace(/(?<=[a-z\d])(?=[A-Z])|_/g, ' ')
    .replace(/ [A-Z][a-z]/g, (start) => start.toLowerCase())
    .trim();

const MAX_DECIMALS = 5;

/** Formats a factor with two significant digits of its distance from 1: as `0.980`, or as `(1 - 2.0e-6)`. */
export function formatFactor(factor: number): string {
  if (factor === 1) return '1.0000';
  const distance = Number(Math.abs(1 - factor).toPrecision(2));
  const needed = 1 - Math.floor(Math.log10(distance));
  if (needed > MAX_DECIMALS) return `(1 ${factor < 1 ? '-' : '+'} ${distance.toExponential(1)})`;
  return factor.toFixed(Math.max(2, needed || 0));
}

export const steps = (count: number): string => `${count} ${count === 1 ? 'step' : 'steps'}`;
