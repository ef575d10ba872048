/** A small table, the means to save it in other ways, and to read it. */
import { type DataOptions, readModel } from '../../../src/api/data.ts';
import { entriesOf } from './entries.ts';

export function read(content: string | Uint8Array, options: Partial<DataOptions> = {}) {
  const input = typeof content === 'string' ? { name: 'd', text: content } : { name: 'd', bytes: content };
  const { model } = readModel(input, { loss: 'squared', ...options }, () => {});
  return { ...model, numbers: [entriesOf(model.matrix), [...model.offsets]] };
}

export const ROWS = Array.from({ length: 12 }, (_, i) =>
  [(i % 5) + 0.5, ((7 * i) % 4) - 1.25, (i * i) % 7, i / 4].map(String),
);
export const NAMES = ['a', 'b', 'c', 'y'];

export const join = (rows: readonly (readonly unknown[])[], delimiter = ',', end = '\n'): string =>
  rows.map((row) => row.join(delimiter) + end).join('');

export const CLEAN = join([NAMES, ...ROWS]);

export const withColumn = (at: (i: number) => string): string =>
  join([['extra', ...NAMES], ...ROWS.map((row, i) => [`"${at(i)}"`, ...row])]);
