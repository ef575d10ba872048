/** Recognizes a row that has the sums or the means of the others, as spreadsheets and `addmargins` append it. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import type { Column } from './columns.ts';

/** With fewer other rows, a row is too often their sum by chance. */
const MIN_OTHERS = 4;
/** The number of rows at the end of a table that are tested. */
const LAST_ROWS = 3;
/** Totals are often rounded. This is relative to a sum, and to the range of the values for a mean. */
const TOLERANCE = 0.002;

export interface SummaryRow {
  readonly row: number;
  readonly kind: 'sums' | 'means';
}

/** Compares the first row with the rest, and each of the last rows with those above it. */
export function findSummaryRow(columns: readonly Column[], rows: number, labels?: Column): SummaryRow | undefined {
  const last = Array.from({ length: LAST_ROWS }, (_, i) => rows - LAST_ROWS + i);
  const candidates = [...last.map((row) => ({ row, from: 0, to: row })), { row: 0, from: 1, to: rows }];
  const compared = columns.filter(({ mayBeIndex, declared }) => !mayBeIndex && declared !== 'identifiers');
  for (const { row, from, to } of candidates.filter(({ from, to }) => to - from >= MIN_OTHERS)) {
    const filled = compared.filter(({ numbers }) => Number.isFinite(numbers[row]));
    const matches = filled.map(({ numbers }) => summaryKind(numbers[row], numbers.subarray(from, to)));
    // One column is enough if the row also has a text of its own, such as `Total`.
    const isNamed = columns.some((column) => hasOwnText(column, row));
    // The center of a factorial design has the means of the features, but its response is measured.
    const isMeasured = !isNamed && labels && differsFromMean(labels.numbers[row], labels.numbers.subarray(from, to));
    for (const kind of isMeasured ? (['sums'] as const) : (['sums', 'means'] as const)) {
      const count = matches.filter((match) => match === kind).length;
      if (2 * count > filled.length && (count > 1 || (isNamed && kind === 'sums'))) return { row, kind };
    }
  }
  return undefined;
}

/** Tests whether a number is not the mean of the others, even if that is rounded to the decimals that it has. */
function differsFromMean(value: number, others: Float64Array): boolean {
  const numbers = others.filter(Number.isFinite);
  const mean = numbers.reduce((sum, other) => sum + other, 0) / numbers.length;
  const decimals = /\.(\d+)$/.exec(String(value))?.[1].length ?? 0;
  const lastDigit = Number(`1e-${decimals}`);
  return Math.abs(value - mean) > Math.max(lastDigit, TOLERANCE * (maxOf(numbers) - minOf(numbers)));
}

function hasOwnText({ codes }: Column, row: number): boolean {
  return codes !== undefined && codes[row] >= 0 && codes.indexOf(codes[row]) === codes.lastIndexOf(codes[row]);
}

/** In a column of few different values, such as an indicator, a sum or a mean is often one of them by chance. */
function summaryKind(value: number, others: Float64Array): SummaryRow['kind'] | undefined {
  let sum = 0;
  let count = 0;
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (let i = 0; i < others.length; i++) {
    const other = others[i];
    if (other === value) return undefined;
    if (Number.isNaN(other)) continue;
    sum += other;
    count++;
    low = Math.min(low, other);
    high = Math.max(high, other);
  }
  if (Math.abs(value - sum) < TOLERANCE * Math.abs(sum)) return 'sums';
  return Math.abs(value - sum / count) < TOLERANCE * (high - low) ? 'means' : undefined;
}
