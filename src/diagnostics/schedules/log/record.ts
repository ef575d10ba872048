import { numberIn } from './cells.js';

/** What a line or entry of a log says, by name. */
export interface LogRecord {
  /** 'line 3', 'entry 0' */
  readonly at: string;
  readonly fields: LogFields;
}

export type LogFields = ReadonlyMap<string, unknown>;

/** A line that is not empty, and its number from 1. */
export type LogLine = readonly [at: number, text: string];

/** After the name of a count, for what it counts up to: 'iteration 50/1000' is also 'iteration of 1000'. */
export const UP_TO = ' of';

export const countUpTo = (name: string, count: string, upTo: string): [string, unknown][] => [
  [name, count],
  [name + UP_TO, upTo],
];

/** All names, in the order in which they first come. */
export function namesIn(all: Iterable<LogFields>): string[] {
  const names = new Set<string>();
  for (const fields of all) for (const name of fields.keys()) names.add(name);
  return [...names];
}

/** Any date since 1973, in seconds and in milliseconds. */
const SECONDS = 1e8;
const MILLISECONDS = 1e11;

/** The name of a column of numbers without a heading. */
export const UNNAMED = 'unnamed';

/** Rows without a heading: rates, steps and rates, or a curve of TensorBoard or MLflow, which begin with the time. */
export function unnamed(rows: readonly (readonly unknown[])[]): LogFields[] {
  const firsts = rows.map(([first]) => numberIn(first) ?? Number.NaN);
  const isCounted = firsts.every((first, i) => Number.isInteger(first) && (i === 0 || first > firsts[i - 1]));
  const names = (width: number): string[] => {
    if (width === 3 && firsts[0] > MILLISECONDS) return ['time', 'value', 'step'];
    if (width === 3 && firsts[0] > SECONDS) return ['time', 'step', 'value'];
    return width === 2 && isCounted && rows.length > 1 ? ['step', UNNAMED] : [UNNAMED];
  };
  return rows.map((row) => new Map(names(row.length).map((name, i) => [name, row[i]])));
}
