/** Chooses the ranges of the axes for a plot of runs and bounds. */

import type { Scales } from '../api/axisScales.js';
import type { Series } from '../api/seriesData.js';
import { maximum, minimum, paddedRange, quantile } from './scales.js';

/** The worst case over a function class after k iterations. */
export interface WorstPoint {
  readonly k: number;
  readonly value: number;
}

/** The scales and the visible ranges of both axes. */
export interface PlotWindow {
  readonly logX: boolean;
  readonly logY: boolean;
  /** On a log axis, the ends of the range are exponents of 10. */
  readonly x: { readonly type: 'log' | 'linear'; readonly range?: readonly [number, number] };
  readonly y: { readonly type: 'log' | 'linear'; readonly range?: readonly [number, number] };
  /** The value at which a band that extends below the window is clipped. */
  readonly bottom: number;
}

/**
 * The window ends this many decades below the smallest bound. A run that has converged further would flatten everything
 * else.
 */
const DECADES_BELOW = 6;
/** The same above the largest bound, for runs that diverge. */
const DECADES_ABOVE = 6;

/** A log axis covers the values of the individual runs between these quantiles. */
const RUN_QUANTILES = [0.05, 0.98];

export function chooseWindow(all: readonly Series[], scales: Scales, worst: readonly WorstPoint[] = []): PlotWindow {
  const logX = scales === 'log-log';
  const logY = scales !== 'linear';
  const at = [...all.flatMap(({ at }) => at), ...worst.map(({ k }) => k)].filter((k) => !logX || k > 0);
  const x = {
    type: logX ? ('log' as const) : ('linear' as const),
    range: paddedRange(at, logX, new Set(at).size > 1 ? 0.02 : 0.5),
  };
  const drawable = (value: number): boolean => Number.isFinite(value) && (!logY || value > 0);
  const bounds = all.flatMap(({ bound }) => bound).filter(drawable);
  const mainValues = [...all.flatMap(({ measured }) => measured.values), ...worst.map(({ value }) => value)].filter(
    drawable,
  );
  const runValues = all.flatMap(({ runs }) => runs.flat()).filter(drawable);
  if (!logY) {
    const y = { type: 'linear' as const, range: paddedRange([...bounds, ...mainValues, ...runValues], false, 0.06) };
    return { logX, logY, x, y, bottom: Number.NEGATIVE_INFINITY };
  }
  const reference = bounds.length > 0 ? bounds : mainValues;
  if (reference.length === 0) return { logX, logY, x, y: { type: 'log' }, bottom: 0 };
  const [floor, ceiling] = [minimum(reference) * 10 ** -DECADES_BELOW, maximum(reference) * 10 ** DECADES_ABOVE];
  // A single run can come very close to zero by accident, so extreme values do not determine the range.
  const typical = runValues.length > 0 ? RUN_QUANTILES.map((level) => quantile(runValues, level)) : [];
  const visible = [...bounds, ...mainValues, ...typical].filter((value) => value >= floor && value <= ceiling);
  const range = paddedRange(visible, true, 0.06);
  return { logX, logY, x, y: { type: 'log', range }, bottom: range ? 10 ** (range[0] - 1) : floor };
}

/** Returns the value if the axis can show it, and otherwise null, which leaves a gap. */
export function plottable(value: number, log: boolean): number | null {
  return Number.isFinite(value) && (!log || value > 0) ? value : null;
}
