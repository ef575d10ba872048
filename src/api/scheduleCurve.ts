/** The worst case of a schedule over the course of a run. The page imports this file, so it must stay small. */

import { bestScale, worstAfter } from '../diagnostics/schedules/worst.js';

export { learningRatesFromLog } from '../diagnostics/schedules/log.js';
export { learningRates, SHAPES } from '../diagnostics/schedules/shapes.js';

export interface ScheduleCurve {
  /** The worst-case gap of the last iterate, divided by that of linear decay, which is optimal. */
  readonly price: number;
  /** The worst-case gap if the run is stopped after a percentage of its iterations, in the same unit. */
  readonly stopped: readonly (readonly [percent: number, worst: number])[];
}

/** The percentages at which the curve is evaluated. They are denser at the ends, where it bends. */
const STOPS = Array.from({ length: 100 }, (_, i) => i + 1).filter((n) => n < 20 || n > 75 || n % 3 === 0);

/**
 * Computes the worst cases of a schedule for convex Lipschitz functions.
 *
 * @param rates - One learning rate per iteration, at any scale.
 * @param peakFactor - The peak learning rate as a multiple of the best peak for this schedule.
 * @returns Undefined if all learning rates are 0.
 */
export function scheduleCurve(rates: readonly number[], peakFactor: number): ScheduleCurve | undefined {
  if (!rates.some((rate) => rate > 0)) return undefined;
  const scale = bestScale(rates) * peakFactor;
  const scaled = rates.map((rate) => rate * scale);
  // The worst case of linear decay for D = G = 1.
  const unit = 1 / Math.sqrt(rates.length + 1);
  return {
    price: worstAfter(scaled) / unit,
    stopped: STOPS.map((n) => [n, worstAfter(scaled, Math.ceil((n * rates.length) / 100)) / unit] as const),
  };
}
