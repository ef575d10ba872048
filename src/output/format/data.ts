/** Formats the data of a test case: short arrays entry by entry, and long arrays as formulas. */

import { append } from '../../common/arrays.ts';
import { formatNumber } from '../../common/layout.ts';
import {
  type ClosedForm,
  countEntries,
  findClosedForm,
  MAX_LISTED_ENTRIES,
  type Piece,
} from '../../engines/testing/verdict/closedForm.ts';

/** A constant vector with more entries than this is described by its length and its value. */
const MAX_REPEATS = 8;
const INDEX_NAMES = [...'ijlmpqrs'];

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns one paragraph with all short fields, and then one paragraph for each piece of a long array. */
export function formatFields(fields: readonly (readonly [name: string, value: unknown])[]): string[] {
  const short: string[] = [];
  const formulas: string[] = [];
  for (const [name, value] of fields) {
    const isLong = countEntries(value) > MAX_LISTED_ENTRIES && !isRepeated(value);
    const form = isLong ? findClosedForm(value) : undefined;
    if (form) append(formulas, formatClosedForm(name, form));
    else short.push(`${name} = ${formatData(value)}`);
  }
  return short.length > 0 ? [short.join(', '), ...formulas] : formulas;
}

const isRepeated = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.length > MAX_REPEATS &&
  typeof value[0] === 'number' &&
  value.every((entry) => entry === value[0]);

/** Formats a value on one line. A long array is described by its size. */
export function formatData(value: unknown): string {
  if (typeof value === 'number') return formatNumber(value);
  if (isRecord(value)) return `(${formatFields(Object.entries(value)).join('; ')})`;
  if (!Array.isArray(value)) return String(value);
  if (value.length === 1 && countEntries(value) === 1) return formatData(value[0]);
  if (isRepeated(value)) return `(${value.length} entries, all ${formatNumber(value[0])})`;
  if (countEntries(value) <= MAX_LISTED_ENTRIES) return `[${value.map(formatData).join(', ')}]`;
  if (typeof value[0] === 'number') return `(vector of length ${value.length})`;
  const isMatrix = value.every(
    (row) => Array.isArray(row) && row.length === value[0].length && row.length === countEntries(row),
  );
  return isMatrix ? `(${value.length}×${value[0].length} matrix)` : `(list of length ${value.length})`;
}

function formatClosedForm(name: string, { shape, index, pieces, offDiagonal }: ClosedForm): string[] {
  const indices = INDEX_NAMES.slice(0, shape.length);
  const entry = `${name.includes('_') ? `(${name})` : name}_${indices.join('')}`;
  const position = index === 'first' ? 'i' : `${index}(${indices.join(', ')})`;
  const lines = pieces.map((piece) => {
    const range = piece.from === piece.to ? piece.from : `${piece.from}..${piece.to}`;
    return `${entry} = ${formatLaw(piece, position)} for ${offDiagonal === undefined ? position : 'i = j'} = ${range}`;
  });
  if (offDiagonal !== undefined) lines.push(`${entry} = ${formatNumber(offDiagonal)} otherwise`);
  return shape.length > 1 ? [`${name} has size ${shape.join('×')}`, ...lines] : lines;
}

function formatLaw({ law, from, to, first, second, last }: Piece, i: string): string {
  switch (law) {
    case 'constant':
      return formatNumber(first);
    case 'alternating':
      return `${formatNumber(first)} and ${formatNumber(second)} in turn`;
    case 'linear': {
      const slope = (last - first) / (to - from);
      return `${formatNumber(first)} ${slope < 0 ? '-' : '+'} ${times(Math.abs(slope), `(${i} - ${from})`)}`;
    }
    case 'geometric': {
      // Counting from the peak keeps the large entries accurate, although the rate is rounded.
      const rate = Math.log(last / first) / (to - from);
      const [peak, peakIndex] = rate > 0 ? [last, to] : [first, from];
      return times(peak, `exp(${times(rate, `(${i} - ${peakIndex})`)})`);
    }
    case 'power': {
      const exponent = Math.log(last / first) / Math.log(to / from);
      const base = from === 1 ? i : `(${i}/${from})`;
      return times(first, `${base}^(${formatNumber(exponent)})`);
    }
  }
}

const times = (factor: number, term: string): string => `${formatNumber(factor)}*${term}`.replace(/^(-?)1\*/, '$1');

/** Formats the entries of a matrix with one line for each row. A diagonal matrix takes one line. */
export function formatMatrix(name: string, value: unknown, [rows, columns]: readonly [number, number]): string[] {
  const entries = [value].flat(2) as number[];
  if (entries.length !== rows * columns) return formatFields([[name, value]]);
  if (entries.every((entry) => entry === 0)) return [`${name} = 0`];
  const isOnDiagonal = (i: number): boolean => Math.floor(i / columns) === i % columns;
  if (rows === columns && rows > 2 && entries.every((entry, i) => entry === 0 || isOnDiagonal(i))) {
    const diagonal = entries.filter((_, i) => isOnDiagonal(i));
    const isMultiple = diagonal.every((entry) => entry === diagonal[0]);
    return [`${name} = ${isMultiple ? `${formatData(diagonal[0])}*I` : `diag(${formatData(diagonal)})`}`];
  }
  return Array.from({ length: rows }, (_, i) => {
    const row = formatData(entries.slice(i * columns, (i + 1) * columns));
    return `${i === 0 ? `${name} = [` : ' '.repeat(name.length + 4)}${row}${i === rows - 1 ? ']' : ','}`;
  });
}
