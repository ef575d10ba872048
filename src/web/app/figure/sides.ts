/** Prepares both sides of a claim, the measured quantity and its bound, for plotting, and chooses the vertical axis. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { prose } from '../../../output/statement/prose.ts';
import type { LiveAnswer } from '../../session/protocol.ts';
import type { Sweep } from '../../session/sweep.ts';
import { type AxisScale, finite, linear, logarithmic } from './scale.ts';

/**
 * Both sides of a claim, ready to be drawn. `at` has the horizontal positions, which are iterations or values of a
 * parameter. `is` is the relation of the claim, such as '<='.
 */
export interface PlottedSides {
  readonly at: readonly number[];
  readonly measured: readonly (number | null)[];
  readonly bound: readonly (number | null)[];
  readonly violated: readonly boolean[];
  /** The individual runs from which a mean or a maximum was computed. */
  readonly runs: readonly (readonly (number | null)[])[];
  /** The 10 % and 90 % quantiles of the runs. */
  readonly most?: readonly [low: readonly (number | null)[], high: readonly (number | null)[]];
  /** A confidence band of a sampled mean. */
  readonly band?: readonly [lower: readonly (number | null)[], upper: readonly (number | null)[]];
  readonly is: string;
  /** The label of the vertical axis. */
  readonly measure: string;
  /** The label of the horizontal axis. */
  readonly index: string;
  readonly isIndexLog: boolean;
  /** The label of the region that the bound excludes. */
  readonly regionLabel?: string;
}

/** The horizontal axis is logarithmic if its ends differ by more than this factor. */
const LOG_AXIS_RATIO = 200;

/** Returns both sides of a claim along the iterations. */
export function sidesOf({ series, axis, measure, dropped }: LiveAnswer): PlottedSides {
  const { at, bound, measured, violated, runs, is, quantifier } = series;
  const isDirected = is === '<=' || is === '>=';
  // If a run is above the plotted bound without violating the claim, the bound differs from run to run.
  const hasOwnBounds =
    quantifier === 'every-run' && is === '<=' && runs[1]?.some((high, i) => !violated[i] && high > bound[i]);
  return {
    at,
    bound,
    violated,
    is,
    // If there is only one position, `runs` has each run's value. Otherwise it has the two quantiles of the runs.
    runs: at.length > 1 ? [] : runs,
    ...(at.length > 1 && runs.length === 2 && !hasOwnBounds && { most: [runs[0], runs[1]] as const }),
    measured: measured.values,
    ...(measured.lower && measured.upper && { band: [measured.lower, measured.upper] as const }),
    measure: prose(measure),
    index: axis,
    isIndexLog: at.length > 1 && at[0] > 0 && at[at.length - 1] > LOG_AXIS_RATIO * at[0],
    regionLabel: isDirected && dropped.length === 0 ? EXCLUDED_LABELS[quantifier] : undefined,
  };
}

const EXCLUDED_LABELS: Readonly<Record<string, string>> = {
  'every-run': 'excluded by the bound',
  'in-expectation': 'excluded in expectation',
  'with-probability': 'excluded with high probability',
};

/**
 * Returns both sides of a claim against the parameter of a slider. A sweep has one comparison for each of its values.
 */
export function sweptSides(
  { at, measured, bound, violated }: Sweep,
  { is, measure }: PlottedSides,
  label: string,
  isLog: boolean,
): PlottedSides {
  return { at, measured, bound, violated, is, runs: [], measure, index: label, isIndexLog: isLog };
}

/** A logarithmic axis does not extend to values below this fraction of their bound. */
const MIN_FRACTION_OF_BOUND = 1e-3;
/** Both sides of an equality count as 0 below this. */
const ROUNDING = 1e-9;
/** The same threshold, relative to the largest value. */
const RELATIVE_ROUNDING = 1e-14;

/** The largest ratio of values on a linear axis. It is larger if the axis is shared with the picture of a function. */
const MAX_LINEAR_RATIO = 30;
const MAX_SHARED_LINEAR_RATIO = 300;

interface Vertical {
  readonly isLog: boolean;
  readonly from: number;
  readonly to: number;
}

/** Chooses a vertical range that contains all measured values and the nearby part of the bound. */
export function verticalOf({ measured, bound, runs, at, is }: PlottedSides, isShared: boolean): Vertical {
  if (is === '<=>') return { isLog: false, from: -0.1, to: 1.2 };
  const required = [...measured, ...(at.length === 1 ? [...bound, ...runs.flat()] : [])].filter(finite);
  const near = bound.filter(finite);
  const values = [...required, ...near];
  if (is === '=' && values.every((value) => Math.abs(value) < ROUNDING)) return { isLog: false, from: -1, to: 1 };
  const largest = maxOf(values);
  const positive = values.filter((value) => value > (is === '=' ? RELATIVE_ROUNDING * largest : 0));
  const significant = measured.filter(
    (value, i): value is number => finite(value) && value > MIN_FRACTION_OF_BOUND * (bound[i] ?? 0),
  );
  const isClose = is === '<=' && significant.length > 0;
  const low = minOf(isClose ? [...significant, ...near].filter((value) => value > 0) : positive);
  const high = Math.max(maxOf(required), near.length > 0 ? minOf(near) : 0, 0);
  const top = high > 0 ? high : Math.max(maxOf(values), 0) || -Math.min(0, minOf(values)) / 10 || 1;
  const isPositive = positive.length >= values.length - 1 && positive.length > 1;
  if (isPositive && top / low > (isShared ? MAX_SHARED_LINEAR_RATIO : MAX_LINEAR_RATIO))
    return { isLog: true, from: Math.max(low, top * 1e-14) / 1.5, to: top * 2.5 };
  // The bound may leave the figure, but the measured values may not.
  const least = Math.min(
    0,
    minOf(required),
    minOf(near.filter((value) => value > 3 * Math.min(-top, minOf(required)))),
  );
  return { isLog: false, from: least * 1.1, to: Math.max(top * 1.18, -0.1 * least) };
}

/** An axis ends here at the latest, since a diverging run may come close to overflow. */
const LARGEST = 1e300;

export function scaleOf({ isLog, from, to }: Vertical, [low, high]: readonly [number, number], ticks = 4): AxisScale {
  const ends = { from: Math.max(from, isLog ? 1 / LARGEST : -LARGEST), to: Math.min(to, LARGEST) };
  return (isLog ? logarithmic : linear)({ ...ends, low, high }, ticks);
}
