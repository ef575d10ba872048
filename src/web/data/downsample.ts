/** Reduces a series to the points that a plot needs. */

import type { Series } from '../../api/seriesData.js';
import { mapped, rounded } from './rounded.js';

/**
 * Keeps at most `count` rows, evenly spaced on a logarithmic axis and including both ends. It rounds the numbers and
 * drops the instance.
 */
export function downsample(series: Series, count: number): Series {
  const rows = spread(series.at, count);
  const pick = (values: readonly number[]): number[] => rows.map((i) => rounded(values[i]));
  const { measured } = series;
  return {
    ...series,
    instance: null,
    constants: mapped(series.constants),
    params: mapped(series.params),
    at: rows.map((i) => series.at[i]),
    bound: pick(series.bound),
    measured: {
      statistic: measured.statistic,
      estimator: measured.estimator,
      values: pick(measured.values),
      ...(measured.lower && { lower: pick(measured.lower) }),
      ...(measured.upper && { upper: pick(measured.upper) }),
    },
    ratio: pick(series.ratio),
    violated: rows.map((i) => series.violated[i]),
    failures: series.failures && { fraction: pick(series.failures.fraction), allowed: pick(series.failures.allowed) },
    runs: series.runs.map(pick),
  };
}

/** Positions of rows, evenly spaced in log(1 + index). */
function spread(at: readonly number[], rows: number): number[] {
  if (at.length <= rows) return at.map((_, i) => i);
  const scale = (x: number): number => Math.log1p(Math.max(0, x));
  const [low, high] = [scale(at[0]), scale(at.at(-1)!)];
  const positions = new Set([0, at.length - 1]);
  for (let i = 1, position = 0; i < rows - 1; i++) {
    const target = low + ((high - low) * i) / (rows - 1);
    while (position < at.length - 1 && scale(at[position]) < target) position++;
    positions.add(position);
  }
  return [...positions].sort((a, b) => a - b);
}
