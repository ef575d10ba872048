import type { LineChange } from './changes.js';
import { type ObservedRun, ROUNDING } from './firstMismatch.js';
import { type OptimizerText, openRun } from './openRun.js';

/**
 * Reads rates from a run: a text takes each step from the weights that were seen, and the rate is what makes that step as long as the
 * program's. Whether they are the program's is told by its other weights and runs.
 */
export function ratesRead({ run, weights }: ObservedRun): NonNullable<OptimizerText['rates']> {
  const places = [run.start, ...weights];
  return (text, steps) => {
    const first = { ...run, gradients: run.gradients.slice(0, steps) };
    return openRun({ ...text, rates: undefined }, first, undefined, weights).map((x, k) => {
      const [its, seen] = [x, weights[k]].map((to) => places[k].map((from, i) => to?.[i] - from));
      return text.settings.lr * (dot(seen, its) / dot(its, its));
    });
  };
}

const dot = (a: readonly number[], b: readonly number[]): number => a.reduce((sum, ai, i) => sum + ai * b[i], 0);

/** How a loop goes through its schedule: which rate step k has. */
interface Pace {
  readonly text: string;
  readonly cause: string;
  at(k: number): number;
}

/** Most steps of a scheduler for one of its optimizer. */
const MOST_TIMES = 32;
/** What rates that are the same may differ by, in the largest one: weights may have seven digits. */
const NEAR = 1e-4;

function* paces(steps: number): Generator<Pace> {
  yield { text: '0', cause: 'the scheduler is never stepped', at: () => 0 };
  yield {
    text: 'k + 1',
    cause: 'the scheduler is one step ahead, as if it were stepped before the optimizer',
    at: (k) => k + 1,
  };
  yield { text: 'max(k - 1, 0)', cause: 'the scheduler is one step late', at: (k) => Math.max(k - 1, 0) };
  for (let n = 2; n <= MOST_TIMES; n++)
    for (const before of new Set([0, 1, n - 1, n]))
      yield {
        text: `${n}*k${before > 0 ? ` + ${before}` : ''}`,
        cause: `the scheduler is stepped ${n === 2 ? 'twice' : `${n} times`} for each step of the optimizer`,
        at: (k) => n * k + before,
      };
  for (let n = 2; n < steps; n++)
    yield { text: `floor(k/${n})`, cause: `the scheduler is stepped once in ${n} steps`, at: (k) => Math.floor(k / n) };
}

/**
 * What the rates of a program's steps are, if not what they should be.
 *
 * @param should  a schedule, or the one rate that it was told
 */
export function changeOfRates(rates: readonly number[], should: readonly number[] | number): LineChange[] {
  const schedule = typeof should === 'number' ? rates.map(() => should) : should;
  const most = Math.max(...schedule);
  /** By how much rates are off at a pace; beyond its end a schedule says nothing. */
  const off = (at: Pace['at'], factor = 1): number =>
    Math.max(...rates.map((rate, k) => (at(k) < schedule.length ? Math.abs(rate / factor - schedule[at(k)]) : 0))) /
    most;
  const [pace] = (typeof should === 'number' ? [] : [...paces(rates.length)])
    .filter(({ at }) => at(2) < schedule.length)
    .map((one) => ({ ...one, off: off(one.at) }))
    .toSorted((a, b) => Math.max(a.off, ROUNDING) - Math.max(b.off, ROUNDING));
  const inStep = off((k) => k);
  if (inStep <= NEAR && !(pace && 10 * Math.max(pace.off, ROUNDING) < inStep)) return [];
  const [paper, called] = typeof should === 'number' ? ['lr', 'lr'] : ['lr = schedule(k)', 'schedule(k)'];
  const here = (formula: string): string => paper.replace(called, formula);
  if (pace?.off <= NEAR) return [{ paper, implementation: here(`schedule(${pace.text})`), cause: pace.cause }];
  const factor = Math.max(...rates) / Math.max(...schedule.slice(0, rates.length));
  if (off((k) => k, factor) <= NEAR)
    return [{ paper, implementation: here(`${Number(factor.toPrecision(4))}*${called}`) }];
  const cause =
    typeof should === 'number'
      ? 'its learning rate changes; give the intended schedule with --schedule'
      : 'its learning rates differ from the schedule';
  return [{ paper, implementation: here('lr_k'), cause }];
}
