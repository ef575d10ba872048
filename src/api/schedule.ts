/** The use case `schedule`: compares the worst case of a learning-rate schedule with that of linear decay. */

import { InstanceError } from '../common/errors.js';
import { didYouMean } from '../common/suggestions.js';
import { mistuningCost, type ScheduleCost, type SchedulePart, scheduleCost } from '../diagnostics/schedules/cost.js';
import { deepSpeedRates, parseDeepSpeedConfig } from '../diagnostics/schedules/deepSpeed.js';
import { findSchedule, type LoggedSchedule, parseScheduleLog } from '../diagnostics/schedules/log.js';
import { completeRun } from '../diagnostics/schedules/partialRun.js';
import { learningRates, SHAPES } from '../diagnostics/schedules/shapes.js';
import { readEvents } from '../diagnostics/schedules/tensorBoard.js';
import { type Control, reporter } from './control.js';

export { type LogOptions, learningRatesFromLog } from '../diagnostics/schedules/log.js';
export type { ShapeOptions } from '../diagnostics/schedules/shapes.js';
export { isEventFile } from '../diagnostics/schedules/tensorBoard.js';
export {
  type LoggedSchedule,
  learningRates,
  mistuningCost,
  parseScheduleLog,
  type ScheduleCost,
  type SchedulePart,
  scheduleCost,
};

/**
 * The name of a built-in schedule; the text of a training log or of a DeepSpeed configuration; the TensorBoard event files
 * of one run, oldest first; or one learning rate per iteration.
 */
export type ScheduleInput =
  | string
  | { readonly name: string; readonly log: string }
  | { readonly name: string; readonly events: readonly Uint8Array[] }
  | { readonly name: string; readonly rates: ArrayLike<number> };

/** The options of {@link schedule}. */
export interface ScheduleOptions {
  /** The number of iterations. Default: the length of a log, otherwise 1000. */
  readonly steps?: number;
  /** For a log: the name of the learning rates, or a part of it. */
  readonly column?: string;
  /** The fraction of the run with linear warmup. Default 0. */
  readonly warmup?: number;
  /** For 'wsd': the fraction of the run with linear decay. Default 0.2. */
  readonly cooldown?: number;
  /** The final learning rate as a fraction of the peak. Default 0. */
  readonly finalLrFraction?: number;
  /** For 'polynomial': the exponent. Default 2. */
  readonly power?: number;
}

/** The result of {@link schedule}: the worst case relative to linear decay, and the changes that would improve it most. */
export interface ScheduleResult extends ScheduleCost {
  readonly schema: 'boundlab/schedule@1';
  readonly name: string;
  /** For a built-in schedule: its shape in words. */
  readonly description?: string;
  /** Up to three of the `parts` whose rescaling improves `factor` by more than 0.1%, best first. None for a partial or rounded log, or a guessed length. */
  readonly improvements: readonly SchedulePart[];
  /** The largest factor by which the worst case grows if the peak is doubled or halved. */
  readonly mistuningFactor: number;
  /** The setting in which the numbers are exact. */
  readonly model: typeof SCHEDULE_MODEL;
  /** The id of the theorem that gives the worst case. */
  readonly theorem: string;
  /** For a log: the name of the learning rates. */
  readonly column?: string;
  /** For a checkpoint or a resumed log: the part of the run that it covers. The `notes` say what was evaluated. */
  readonly partial?: LoggedSchedule['partial'];
  /** If the logged rates seem to be rounded coarsely: their last decimal place, such as 1e-5. */
  readonly roundedTo?: number;
  /** For a log: whether the run is only assumed to end with it. The option `steps` gives the planned length. */
  readonly lengthGuessed?: boolean;
  /** For a log: what was read, and what was assumed. */
  readonly notes?: readonly string[];
}

export const SCHEDULE_NAMES: readonly string[] = Object.keys(SHAPES);
export const DEFAULT_STEPS = 1000;
export const SCHEDULE_MODEL = 'convex Lipschitz objective, last iterate of (stochastic) subgradient descent';

/**
 * Computes the worst case of a schedule relative to linear decay, each at its best peak learning rate. The result is
 * exact for the last iterate of the subgradient method on convex Lipschitz functions.
 *
 * @throws {@link BoundlabError} if the name is unknown, a log has no learning rates, or an option does not apply.
 * @example
 * schedule('cosine', { warmup: 0.1 }).factor;
 */
export function schedule(input: ScheduleInput, options: ScheduleOptions = {}, control?: Control): ScheduleResult {
  return scheduleWithRates(input, options, control).result;
}

/** Like {@link schedule}, but also returns the learning rates, for a plot. */
export function scheduleWithRates(
  input: ScheduleInput,
  options: ScheduleOptions = {},
  control?: Control,
): { result: ScheduleResult; rates: Float64Array } {
  const name = typeof input === 'string' ? input : input.name;
  reporter(control)(`evaluating ${name}`);
  const { rates, column, partial, roundedTo, lengthGuessed, notes } = readRates(input, options);
  const { steps, factor, bestPeak, parts } = scheduleCost(rates);
  const improvements = parts.filter((part) => part.factor < factor * (1 - 1e-3)).sort((a, b) => a.factor - b.factor);
  const result: ScheduleResult = {
    schema: 'boundlab/schedule@1',
    name,
    description: typeof input === 'string' ? SHAPES[input].summary : undefined,
    steps,
    factor,
    bestPeak,
    parts,
    column,
    partial,
    roundedTo,
    lengthGuessed,
    notes,
    improvements: partial || roundedTo || lengthGuessed ? [] : improvements.slice(0, 3),
    mistuningFactor: mistuningCost(2),
    model: SCHEDULE_MODEL,
    theorem: 'schedule/any-schedule-last-iterate-exact',
  };
  return { result, rates };
}

/** Evaluates all built-in schedules and returns them best first. It accepts only the option `steps`. */
export function compareSchedules(options: ScheduleOptions = {}, control?: Control): ScheduleResult[] {
  expectOnly(options, [], 'boundlab schedule', 'without the name of a schedule');
  return SCHEDULE_NAMES.map((name) => schedule(name, options, control)).sort((a, b) => a.factor - b.factor);
}

function readRates(input: ScheduleInput, options: ScheduleOptions): Partial<LoggedSchedule> & { rates: Float64Array } {
  if (typeof input === 'string') return { rates: builtinRates(input, options) };
  const where = `boundlab schedule ${input.name}`;
  if ('rates' in input) {
    expectOnly(options, [], where, 'with a scheduler or a list of learning rates');
    return { rates: Float64Array.from(input.rates) };
  }
  const { name } = input;
  const config = 'log' in input ? parseDeepSpeedConfig(input.log) : undefined;
  if (config) {
    expectOnly(options, ['warmup'], where, 'with a DeepSpeed configuration');
    return deepSpeedRates(config, name, options);
  }
  expectOnly(options, ['column'], where, 'with a training log');
  const log =
    'log' in input
      ? parseScheduleLog(input.log, name, options)
      : findSchedule([readEvents(input.events, name)], name, options);
  return completeRun(log, name);
}

function builtinRates(name: string, options: ScheduleOptions): Float64Array {
  const where = `boundlab schedule ${name}`;
  if (!SCHEDULE_NAMES.includes(name))
    throw new InstanceError({
      where,
      problem: `unknown schedule "${name}"`,
      advice: didYouMean(name, SCHEDULE_NAMES).trim() || `The schedules are ${SCHEDULE_NAMES.join(', ')}.`,
    });
  const accepted = SHAPES[name].acceptedOptions.map((option) => (option === 'floor' ? 'finalLrFraction' : option));
  expectOnly(options, accepted, where, 'with this schedule');
  const { steps = DEFAULT_STEPS, warmup, cooldown, finalLrFraction: floor, power } = options;
  if (name === 'wsd' && (warmup ?? 0) + (cooldown ?? 0.2) > 1)
    throw new InstanceError({
      where,
      problem: `warmup (${warmup ?? 0}) and cooldown (${cooldown ?? 0.2}) add up to more than 1`,
      advice: 'Both are fractions of the run. Reduce one of them.',
    });
  return learningRates(name, steps, { warmup, cooldown, floor, power });
}

const FLAGS = {
  column: '--column',
  warmup: '--warmup',
  cooldown: '--cooldown',
  finalLrFraction: '--final-lr-fraction',
  power: '--power',
} as const;
type OptionalSetting = keyof typeof FLAGS;

function expectOnly(
  options: ScheduleOptions,
  accepted: readonly OptionalSetting[],
  where: string,
  context: string,
): void {
  const names = Object.keys(FLAGS) as OptionalSetting[];
  const other = names.find((name) => options[name] !== undefined && !accepted.includes(name));
  if (other === undefined) return;
  const flags = ['--steps', ...accepted.map((name) => FLAGS[name])];
  throw new InstanceError({
    where,
    problem: `${FLAGS[other]} cannot be used ${context}`,
    advice: flags.length > 0 ? `The flags that apply are ${flags.join(', ')}.` : '',
  });
}
