/** Finds the column of learning rates among the records of a log. */

import { formatValue, InstanceError } from '../../../common/errors.js';
import { listed, suggestKnown } from '../../../common/suggestions.js';
import { numberIn, textIn } from './cells.js';
import { CURVE, NOT_TRAINING, namesLike, PART, RATE, RUN } from './names.js';
import type { LogReading } from './readings.js';
import { type LogFields, type LogRecord, namesIn } from './record.js';

/** A learning rate, and the other fields of its record. */
export interface LogEntry {
  readonly rate: number;
  readonly fields: LogFields;
}

/**
 * The column of a log that holds the learning rates, with all training records and the metadata of the run (`about`).
 */
export interface LogColumn {
  readonly name: string;
  /** The names of other columns that could be the learning rate. */
  readonly others: readonly string[];
  readonly entries: readonly LogEntry[];
  readonly records: readonly LogRecord[];
  readonly about: LogFields;
}

/**
 * Returns the column with the best name for a learning rate, and among those the one with the most values.
 *
 * @param requested - The name of the column, or a part of it. Default: the names that training tools use.
 * @throws {@link InstanceError} if there is no such column, or a rate in it is invalid.
 */
export function findRateColumn(readings: Iterable<LogReading>, where: string, requested?: string): LogColumn {
  let best: LogColumn | undefined;
  let all: string[] = [];
  for (const { records, about } of readings) {
    const training = trainingRecords(records);
    const names = namesIn(training.map(({ fields }) => fields));
    if (all.length === 0) all = names;
    const groups = requested === undefined ? RATE.map((one) => namesLike([one], names)) : [namesWith(requested, names)];
    const filled = groups.map((group) =>
      group.flatMap((name) => {
        const rates = training.filter(({ fields }) => numberIn(fields.get(name)) !== undefined).length;
        return rates > 0 ? [{ name, rates }] : [];
      }),
    );
    const candidates = filled.find((group) => group.length > 0);
    if (!candidates) continue;
    const longest = candidates.reduce((a, b) => (b.rates > a.rates ? b : a));
    if (best && longest.rates <= best.entries.length) continue;
    const others = candidates.filter((one) => one !== longest).map(({ name }) => name);
    best = { name: longest.name, others, entries: entriesOf(training, longest.name, where), records: training, about };
    if (longest.rates > 1) break;
  }
  if (best) return best;
  return throwNoColumn(all, where, requested);
}

function throwNoColumn(names: readonly string[], where: string, requested?: string): never {
  if (names.length === 0 || (requested === undefined && namesLike(RATE, names).length > 0))
    throw new InstanceError({ where, problem: 'no learning rates were found' });
  if (requested !== undefined)
    throw new InstanceError({
      where,
      problem: `the log has no numeric column ${formatValue(requested)}`,
      advice: suggestKnown(requested, names),
    });
  throw new InstanceError({
    where,
    problem: `the log has no column lr or learning_rate, only ${listed(names.map(formatValue))}`,
    advice: 'Select the column with --column NAME.',
  });
}

function namesWith(requested: string, names: readonly string[]): string[] {
  if (names.includes(requested)) return [requested];
  return names.filter((name) => name.toLowerCase().includes(requested.toLowerCase()));
}

function entriesOf(records: readonly LogRecord[], name: string, where: string): LogEntry[] {
  return records.flatMap(({ at, fields }) => {
    const rate = numberIn(fields.get(name));
    if (rate === undefined) return [];
    if (rate >= 0 && Number.isFinite(rate)) return [{ rate, fields }];
    throw new InstanceError({
      where: `${where}, ${at}`,
      expected: 'a learning rate of at least 0',
      received: formatValue(fields.get(name)),
    });
  });
}

/** Drops the records of validation and testing. A table in long format gets one column for each run and metric. */
function trainingRecords(records: readonly LogRecord[]): LogRecord[] {
  const names = namesIn(records.map(({ fields }) => fields));
  const [part] = namesLike(PART, names);
  const [run] = namesLike(RUN, names);
  const [value] = namesLike([/^value$/i], names);
  const [curve] = value === undefined ? [] : namesLike(CURVE, names);
  const training = records.filter(({ fields }) => !NOT_TRAINING.test(textIn(fields.get(part))));
  if (run === undefined && curve === undefined) return training;
  return training.map(({ at, fields }) => {
    const prefix = run === undefined ? '' : `${textIn(fields.get(run))} - `;
    const named = [...fields].map(([name, cell]): [string, unknown] => [
      prefix + (curve !== undefined && name === value ? textIn(fields.get(curve)) : name),
      cell,
    ]);
    return { at, fields: new Map(named) };
  });
}
