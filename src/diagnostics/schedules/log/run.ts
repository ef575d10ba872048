import { steps as counted } from '../../../common/pluralize.js';
import type { LogCount } from './count.js';
import { spanOf } from './span.js';

/** Where in a run its rates are known. */
export interface LoggedRun {
  /** From 0 to below `length`, in what the log counts. */
  readonly at: readonly number[];
  readonly length: number;
  readonly steps: number;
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
  const { total = 0, reached } = count;
  const { start, from, end, isKnown } = spanOf(at, [isSteps && said ? said : 0, total], reached, isOver);
  const run = { at: at.map((one) => one - from), length: end - from, notes };
  const breaksOff = start + total > end;
  if (from > start) notes.push(`The log begins at ${from}; earlier steps are not evaluated.`);
  if (breaksOff) notes.push(`The log ends at ${end - 1} of ${total}; later steps are not evaluated.`);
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

/** Epochs of the whole run: as planned, else as many as were begun, if little is left of the last. */
function epochsOf(at: readonly number[], { total, reached }: LogCount): number {
  const begun = Math.ceil(reached);
  return total ?? (begun - reached <= at[at.length - 1] - at[at.length - 2] ? begun : reached);
}
