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

/** Where in a run its rates are known. */
export interface LoggedRun {
  /** From 0 to below `length`, in what the log counts. */
  readonly at: readonly number[];
  readonly length: number;
  readonly steps: number;
  readonly partial?: PartialRun;
  /** What was assumed, in sentences. */
  readonly notes: readonly string[];
}

/** Steps of a run whose log counts something else: what a schedule costs hardly depends on it. */
const ASSUMED = 1000;

/**
 * How long a run was, and where in it something was logged.
 *
 * @param at      counts: rising, at least two
 * @param isOver  whether nothing can have come after the last
 * @param said    number of steps, if somebody says it
 */
export function runOf(at: readonly number[], count: LogCount, isOver: boolean, said?: number): LoggedRun {
  const isSteps = count.unit === 'steps';
  const steps = said ?? count.steps ?? Math.max(ASSUMED, at.length);
  const notes: string[] = [];
  if (!isSteps && said === undefined && count.steps === undefined)
    notes.push(`The log does not give the length of the run; assuming ${steps}. Set it with --steps.`);
  if (count.unit === 'times') {
    const each = steps / epochsOf(at, count);
    const stepped = { ...count, unit: 'steps', total: steps, reached: 0 } as const;
    const run = runOf(
      at.map((time) => time * each),
      stepped,
      isOver,
      steps,
    );
    return { ...run, notes: [...notes, ...run.notes] };
  }
  const { reached } = count;
  const { start, from, end, isKnown } = spanOf(at, [isSteps && said ? said : 0, count.total ?? 0], reached, isOver);
  // A log that counts steps and ends before the given length is a checkpoint.
  const isCutShort = isSteps && count.name !== '' && !isOver && said !== undefined && start + said > end;
  const total = isCutShort ? said : (count.total ?? 0);
  const breaksOff = start + total > end;
  const partial = partialRun({ start, from, end }, total);
  const run = { at: at.map((one) => one - from), length: end - from, partial, notes };
  if (from > start) notes.push(`The log begins at ${from}.`);
  if (breaksOff) notes.push(`The log ends at ${end - 1} of ${total}.`);
  if (!isSteps) return { ...run, steps };
  if (said !== undefined && said !== end - start && said !== total) {
    notes.push(`Its ${counted(run.length)} are spread over ${said}.`);
    return { ...run, steps: said };
  }
  if (!isKnown && !breaksOff && run.length > at.length)
    notes.push(
      'The log does not give the length of the run; assuming that the run ends with the log. Set it with --steps.',
    );
  return { ...run, steps: Math.round(run.length) };
}

function partialRun({ start, from, end }: Omit<LogSpan, 'isKnown'>, total: number): PartialRun | undefined {
  const negligible = NEGLIGIBLE * Math.max(total, end - start);
  const [resumed, unfinished] = [from - start > negligible, start + total - end > negligible];
  const planned = total > 0 ? start + total - 1 : undefined;
  return resumed || unfinished ? { first: from, last: end - 1, planned, resumed, unfinished } : undefined;
}

/** Epochs of the whole run: as planned, else as many as were begun, if little is left of the last. */
function epochsOf(at: readonly number[], { total, reached }: LogCount): number {
  const begun = Math.ceil(reached);
  return total ?? (begun - reached <= at[at.length - 1] - at[at.length - 2] ? begun : reached);
}
