/** Determines the length of a run, and which part of it a log covers. */

import { steps as counted } from '../../../common/pluralize.js';
import type { LogCount } from './count.js';
import { type LogSpan, spanOf } from './span.js';

/** The part of a run that a log covers, in the unit that the log counts. */
export interface PartialRun {
  readonly first: number;
  readonly last: number;
  /** The last count of the planned run, if it is known. */
  readonly planned?: number;
  /** Whether the beginning of the run is missing. */
  readonly resumed: boolean;
  /** Whether its end is missing. */
  readonly unfinished: boolean;
}

/** A log that lacks less than this fraction at either end counts as complete. */
const NEGLIGIBLE = 0.01;

/** The positions of the logged learning rates within a run. */
export interface LoggedRun {
  /** The positions are in [0, length), in the unit of the log's counter. */
  readonly at: readonly number[];
  readonly length: number;
  readonly steps: number;
  readonly partial?: PartialRun;
  /** Sentences that explain what was assumed. */
  readonly notes: readonly string[];
}

/** The number of steps if the log counts something else. The cost of a schedule hardly depends on it. */
const DEFAULT_STEPS = 1000;

/**
 * Converts the values of the counter into positions in the run.
 *
 * @param at - At least two ascending values of the counter.
 * @param isOver - Whether the run certainly ended with the last of them.
 * @param givenSteps - The number of steps, if the user gave it.
 */
export function locateInRun(at: readonly number[], count: LogCount, isOver: boolean, givenSteps?: number): LoggedRun {
  const isSteps = count.unit === 'steps';
  const steps = givenSteps ?? count.steps ?? Math.max(DEFAULT_STEPS, at.length);
  const notes: string[] = [];
  if (!isSteps && givenSteps === undefined && count.steps === undefined)
    notes.push(`The log does not give the length of the run; assuming ${steps}. Set it with --steps.`);
  if (count.unit === 'times') {
    const stepsPerEpoch = steps / epochsOf(at, count);
    const stepped = { ...count, unit: 'steps', total: steps, reached: 0 } as const;
    const run = locateInRun(
      at.map((time) => time * stepsPerEpoch),
      stepped,
      isOver,
      steps,
    );
    return { ...run, notes: [...notes, ...run.notes] };
  }
  const { reached } = count;
  const { start, from, end, isKnown } = spanOf(
    at,
    [isSteps && givenSteps ? givenSteps : 0, count.total ?? 0],
    reached,
    isOver,
  );
  // A log that counts steps and ends before the given length is a checkpoint.
  const isCutShort = isSteps && count.name !== '' && !isOver && givenSteps !== undefined && start + givenSteps > end;
  const total = isCutShort ? givenSteps : (count.total ?? 0);
  const isTruncated = start + total > end;
  const partial = partialRun({ start, from, end }, total);
  const run = { at: at.map((one) => one - from), length: end - from, partial, notes };
  if (from > start) notes.push(`The log begins at ${from}.`);
  if (isTruncated) notes.push(`The log ends at ${end - 1} of ${total}.`);
  if (!isSteps) return { ...run, steps };
  if (givenSteps !== undefined && givenSteps !== end - start && givenSteps !== total) {
    notes.push(`Its ${counted(run.length)} are spread over ${givenSteps}.`);
    return { ...run, steps: givenSteps };
  }
  if (!isKnown && !isTruncated && run.length > at.length)
    notes.push(
      'The log does not give the length of the run; assuming that the run ends with the log. Set it with --steps.',
    );
  return { ...run, steps: Math.round(run.length) };
}

/** Tests whether a log lacks the planned length of its run. A plain list of rates is a complete schedule. */
export function isLengthGuessed({ unit, name, total, steps }: LogCount): boolean {
  const isPlainList = unit === 'steps' && name === '';
  return !isPlainList && total === undefined && steps === undefined;
}

function partialRun({ start, from, end }: Omit<LogSpan, 'isKnown'>, total: number): PartialRun | undefined {
  const negligible = NEGLIGIBLE * Math.max(total, end - start);
  const [resumed, unfinished] = [from - start > negligible, start + total - end > negligible];
  const planned = total > 0 ? start + total - 1 : undefined;
  return resumed || unfinished ? { first: from, last: end - 1, planned, resumed, unfinished } : undefined;
}

/**
 * Returns the planned number of epochs. If it is unknown, the last logged value is rounded up when it is within one
 * logging interval of an integer.
 */
function epochsOf(at: readonly number[], { total, reached }: LogCount): number {
  const begun = Math.ceil(reached);
  return total ?? (begun - reached <= at[at.length - 1] - at[at.length - 2] ? begun : reached);
}
