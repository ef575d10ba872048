import type { LiveAnswer } from '../../../api/interactive/protocol.js';
import type { Sweep } from '../../../api/interactive/sweep.js';
import { type AxisScale, finite, linear, logarithmic } from './scale.js';

/** Both sides of a claim along an index, ready to be drawn. */
export interface PlottedSides {
  readonly at: readonly number[];
  readonly measured: readonly (number | null)[];
  readonly bound: readonly (number | null)[];
  readonly broken: readonly boolean[];
  /** Single runs behind a mean or a worst one. */
  readonly runs: readonly (readonly (number | null)[])[];
  /** Between which lines most runs stay. */
  readonly most?: readonly [low: readonly (number | null)[], high: readonly (number | null)[]];
  /** A confidence band of a sampled mean. */
  readonly band?: readonly [lower: readonly (number | null)[], upper: readonly (number | null)[]];
  readonly is: string;
  /** What the index is called, and whether it spans orders of magnitude. */
  readonly index: string;
  readonly isIndexLog: boolean;
  /** What no run, or no mean, is said to do. */
  readonly never?: string;
}

const LONG = 200;

/** A claim along the run of an answer. */
export function sidesOf({ series, axis, dropped }: Pick<LiveAnswer, 'series' | 'axis' | 'dropped'>): PlottedSides {
  const { at, bound, measured, broken, runs, is, quantifier } = series;
  const isDirected = is === '<=' || is === '>=';
  // Runs that hold although they are above this bound have bounds of their own.
  const isOfOwn =
    quantifier === 'every-run' && is === '<=' && runs[1]?.some((high, i) => !broken[i] && high > bound[i]);
  return {
    ...{ at, bound, broken, is },
    // Of one row the runs are shown one by one.
    runs: at.length > 1 ? [] : runs,
    ...(at.length > 1 && runs.length === 2 && !isOfOwn && { most: [runs[0], runs[1]] as const }),
    measured: measured.values,
    ...(measured.lower && measured.upper && { band: [measured.lower, measured.upper] as const }),
    index: axis,
    isIndexLog: at.length > 1 && at[0] > 0 && at[at.length - 1] > LONG * at[0],
    never: isDirected && quantifier !== 'rate' && dropped.length === 0 ? NEVER[quantifier] : undefined,
  };
}

const NEVER: Readonly<Record<string, string>> = {
  'every-run': 'excluded by the bound',
  'in-expectation': 'excluded in expectation',
  'with-probability': 'excluded with high probability',
};

/** A claim along a slider. */
export function sweptSides(
  { at, measured, bound, broken }: Sweep,
  is: string,
  label: string,
  isLog: boolean,
): PlottedSides {
  return { ...{ at, measured, bound, broken, is }, runs: [], index: label, isIndexLog: isLog };
}

/** So far below its bound a value tells nothing of it, and a log axis does not go down to it. */
const FAR = 1e-3;
/** Both sides of an equality are 0 but for rounding. */
const ROUNDING = 1e-9;
/** The same beside their largest value. */
const NOTHING = 1e-14;

/** Times that values may span on a linear axis; more where it is that of a function as well, whose shape one looks at. */
const SPAN = 30;
const SHAPED = 300;

interface Vertical {
  readonly isLog: boolean;
  readonly from: number;
  readonly to: number;
}

/** The range of values that is shown: all that is measured, and the bound near it. */
export function verticalOf({ measured, bound, runs, at, is }: PlottedSides, isShaped: boolean): Vertical {
  if (is === '<=>') return { isLog: false, from: -0.1, to: 1.2 };
  const shown = [...measured, ...(at.length === 1 ? [...bound, ...runs.flat()] : [])].filter(finite);
  const near = bound.filter(finite);
  const values = [...shown, ...near];
  if (is === '=' && values.every((value) => Math.abs(value) < ROUNDING)) return { isLog: false, from: -1, to: 1 };
  const largest = Math.max(...values);
  const positive = values.filter((value) => value > (is === '=' ? NOTHING * largest : 0));
  const telling = measured.filter((value, i): value is number => finite(value) && value > FAR * (bound[i] ?? 0));
  const isClose = is === '<=' && telling.length > 0;
  const low = Math.min(...(isClose ? [...telling, ...near].filter((value) => value > 0) : positive));
  const high = Math.max(...shown, Math.min(...near), 0);
  const top = high > 0 ? high : Math.max(...values, 0) || -Math.min(...values) / 10 || 1;
  const isPositive = positive.length >= values.length - 1 && positive.length > 1;
  if (isPositive && top / low > (isShaped ? SHAPED : SPAN))
    return { isLog: true, from: Math.max(low, top * 1e-14) / 1.5, to: top * 2.5 };
  // A bound may leave the figure, what is measured may not.
  const least = Math.min(0, ...shown, ...near.filter((value) => value > 3 * Math.min(-top, ...shown)));
  return { isLog: false, from: least * 1.1, to: Math.max(top * 1.18, -0.1 * least) };
}

export function scaleOf({ isLog, from, to }: Vertical, [low, high]: readonly [number, number], ticks = 4): AxisScale {
  return (isLog ? logarithmic : linear)({ from, to, low, high }, ticks);
}
