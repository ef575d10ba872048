/** Extracts the learning rate of every step from a training log. The steps of this process are in the folder `log`. */

import { formatValue, InstanceError } from '../../common/errors.js';
import { listed } from '../../common/suggestions.js';
import { numberIn } from './log/cells.js';
import { findCounter } from './log/count.js';
import { findRateColumn, type LogColumn } from './log/entries.js';
import { interpolateRates } from './log/interpolate.js';
import { isNamedRate } from './log/names.js';
import { expectSchedule } from './log/plausibility.js';
import { type LogReading, readingsOf } from './log/readings.js';
import { UNNAMED } from './log/record.js';
import { roundingUnit } from './log/rounding.js';
import { isLengthGuessed, locateInRun, type PartialRun } from './log/run.js';

/** The options of {@link learningRatesFromLog} and {@link parseScheduleLog}. */
export interface LogOptions {
  /** The number of steps of the run, if the log does not give it. */
  readonly steps?: number;
  /** The name of the column of learning rates, or a part of that name. */
  readonly column?: string;
}

/** The learning rates that {@link parseScheduleLog} read from a log, with notes on how it read them. */
export interface LoggedSchedule {
  /** One for each step. */
  readonly rates: Float64Array;
  /** The name of their column. */
  readonly column: string;
  /** If the log lacks the beginning or the end of its run: the part that `rates` covers. */
  readonly partial?: PartialRun;
  /** If the logged rates seem to be rounded coarsely: their last decimal place, such as 1e-5. */
  readonly roundedTo?: number;
  /** Whether the run is only assumed to end with the log. */
  readonly lengthGuessed?: boolean;
  /** Sentences that explain what was read and assumed. */
  readonly notes: readonly string[];
}

interface Point {
  readonly at: number;
  readonly rate: number;
}

/** The rates of a longer run would need more than a few hundred megabytes. */
const MAX_STEPS = 20_000_000;

/**
 * Reads one learning rate for each iteration from a training log. The log may be CSV, JSON, one JSON object or Python dictionary
 * on each line, or lines such as `step 50/1000 | lr 1e-4`. It uses the first parameter group, and interpolates linearly between
 * logged iterations.
 *
 * @param where - The name of the log, for error messages.
 * @throws {@link InstanceError} with the offending line or entry.
 * @example
 * learningRatesFromLog('step,lr\n1,0.3\n2,0.2\n3,0.1\n', 'run.csv').length; // 3
 */
export function learningRatesFromLog(text: string, where: string, options?: LogOptions): Float64Array {
  return parseScheduleLog(text, where, options).rates;
}

/**
 * Reads a log like {@link learningRatesFromLog}, and also returns the column that it used and its assumptions.
 *
 * @example
 * parseScheduleLog('step,lr\n1,0.3\n2,0.2\n3,0.1\n', 'run.csv').column; // 'lr'
 */
export function parseScheduleLog(text: string, where: string, options: LogOptions = {}): LoggedSchedule {
  if (text.includes('\0'))
    throw new InstanceError({
      where,
      problem: 'this is a binary file, not a text log',
      advice:
        'Export the learning rate as CSV. The only binary logs that `boundlab schedule` reads are TensorBoard event files.',
    });
  return findSchedule(readingsOf(text.replace(/^\uFEFF/, ''), where), where, options);
}

/** @throws InstanceError if the learning rates of so many steps would not fit into memory. */
export function expectLength(steps: number, where: string): void {
  if (steps > MAX_STEPS)
    throw new InstanceError({
      where,
      problem: `the run has ${steps} steps, more than the limit of ${MAX_STEPS}`,
      advice: 'If the log counts something other than steps, give the number of steps with --steps.',
    });
}

/** Finds the learning rates among the records of a log, and assigns them to the steps of the run. */
export function findSchedule(
  readings: Iterable<LogReading>,
  where: string,
  { steps, column: requested }: LogOptions,
): LoggedSchedule {
  const column = findRateColumn(readings, where, requested);
  const count = findCounter(column);
  const logged = column.entries.flatMap(({ rate }, i) => (count.at[i] >= 0 ? [{ at: count.at[i], rate }] : []));
  const { points, notes: repeatNotes } = dropRepeatedSteps(logged);
  if (points.length < 2)
    throw new InstanceError({
      where,
      problem: `a schedule needs learning rates for at least two steps, but the log has ${points.length === 0 ? 'none' : 'only one'}`,
    });
  if (points.every(({ rate }) => rate === 0))
    throw new InstanceError({ where, problem: 'no learning rate is above 0' });
  if (requested === undefined) expectSchedule(column, count, where);
  const isOver = points[points.length - 1].rate === 0;
  const run = locateInRun(
    points.map(({ at }) => at),
    count,
    isOver,
    steps,
  );
  expectLength(run.steps, where);
  const roundedTo = roundingUnit(points.map(({ rate }) => rate));
  return {
    rates: interpolateRates(
      run.at,
      points.map(({ rate }) => rate),
      run.length,
      run.steps,
    ),
    column: column.name,
    partial: run.partial,
    roundedTo,
    lengthGuessed: steps === undefined && !isOver && isLengthGuessed(count),
    notes: [
      `${points.length} rates ${column.name === UNNAMED ? 'without a name' : `called ${formatValue(column.name)}`}, ${count.name ? `indexed by ${formatValue(count.name)}` : 'evenly spaced'}.`,
      ...(column.others.length > 0
        ? [`The log also has ${listed(column.others.map(formatValue))}; select a column with --column.`]
        : []),
      ...(isNamedRate(column.name) || requested !== undefined
        ? []
        : ['These numbers are assumed to be learning rates.']),
      ...droppedValueNotes(column, logged.length),
      ...repeatNotes,
      ...run.notes,
      ...(roundedTo
        ? [
            `The rates seem to be rounded to multiples of ${roundedTo}, so the true schedule may have a different worst case. Log more digits, or evaluate the scheduler itself.`,
          ]
        : []),
    ],
  };
}

/** Reports values such as NaN, and rates without a step. An empty cell only means that its row logs another metric. */
function droppedValueNotes({ name, records, entries }: LogColumn, located: number): string[] {
  const notes: string[] = [];
  const missing = records.filter(({ fields }) => {
    const cell = fields.get(name);
    return cell !== undefined && cell !== '' && numberIn(cell) === undefined;
  });
  if (missing.length > 0)
    notes.push(`Rates dropped because they are not numbers: ${missing.length}, the first in ${missing[0].at}.`);
  if (located < entries.length) notes.push(`Rates dropped because they have no step: ${entries.length - located}.`);
  return notes;
}

/** A run that was resumed from a checkpoint logs some steps twice. The later records replace the earlier ones. */
function dropRepeatedSteps(logged: readonly Point[]): { points: Point[]; notes: string[] } {
  const points: Point[] = [];
  let [from, to] = [Number.POSITIVE_INFINITY, 0];
  for (const point of logged) {
    while (points.length > 0 && points[points.length - 1].at >= point.at) {
      const { at } = points.pop()!;
      if (at > point.at) [from, to] = [Math.min(from, point.at), Math.max(to, at)];
    }
    points.push(point);
  }
  return {
    points,
    notes: from < to ? [`The step count goes back from ${to} to ${from}; the later lines are used.`] : [],
  };
}
