/** Chooses the scales of the axes on which a rate is a straight line. */

import { fitLine } from '../numerics/fitLine.js';
import type { Series } from './seriesData.js';

/**
 * On 'log-log' axes a power of k is a line, and on 'log-linear' axes a geometric decay is. 'linear' allows negative
 * values.
 */
export type Scales = 'log-log' | 'log-linear' | 'linear';

/** Uses a log axis for mostly positive values. The k axis is logarithmic too, unless a bound decays geometrically. */
export function scalesOf(all: readonly Series[]): Scales {
  const values = all.flatMap(({ measured, bound }) => [...measured.values, ...bound]);
  const positive = values.filter((value) => value > 0).length;
  if (positive < values.length / 2) return 'linear';
  const steps = all.every(({ index, at }) => index === 'k' && at.filter((k) => k > 0).length > 2);
  return steps && !all.some(decaysGeometrically) ? 'log-log' : 'log-linear';
}

/** Tests whether the logarithm of the bound is closer to linear in k than in log k. */
function decaysGeometrically({ at, bound }: Series): boolean {
  const points = at.flatMap((k, i) => (k > 0 && bound[i] > 0 && Number.isFinite(bound[i]) ? [[k, bound[i]]] : []));
  const y = points.map(([, value]) => Math.log(value));
  const unexplained = (x: readonly number[]): number => 1 - fitLine(x, y).determination;
  return unexplained(points.map(([k]) => k)) < unexplained(points.map(([k]) => Math.log(k)));
}
