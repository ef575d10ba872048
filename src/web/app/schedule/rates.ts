import { bestScale, worstAfter } from '../../../diagnostics/schedules/worst.js';

/** Points that are drawn, evenly spaced over the run; what lies between is a line. */
export const KNOTS = 11;

/** Values at the knots of a shape that is known at each step. */
export function knotsOf(rates: readonly number[]): number[] {
  return Array.from({ length: KNOTS }, (_, i) => {
    const position = (i / (KNOTS - 1)) * rates.length;
    // A schedule that decays to 0 gets there one step after its last rate.
    const last = rates[rates.length - 1];
    const end = Math.max(0, 2 * last - (rates[rates.length - 2] ?? last));
    const [a, b] = [rates[Math.floor(position)] ?? end, rates[Math.floor(position) + 1] ?? end];
    return a + (b - a) * (position - Math.floor(position));
  });
}

/** A rate for each step from the points that are drawn. */
export function ratesThrough(knots: readonly number[], steps: number): number[] {
  return Array.from({ length: steps }, (_, k) => {
    const position = (k / steps) * (KNOTS - 1);
    const base = Math.min(KNOTS - 2, Math.floor(position));
    return Math.max(0, knots[base] + (knots[base + 1] - knots[base]) * (position - base));
  });
}

export interface Priced {
  /** Worst last gap over that of linear decay, the best there is. */
  readonly price: number;
  /** What one could be sure of if one stopped after each percent of the run, in the same unit. */
  readonly stopped: readonly (readonly [percent: number, worst: number])[];
}

/** Percents of the run at which it is stopped: the curve bends at its ends. */
const STOPS = Array.from({ length: 100 }, (_, i) => i + 1).filter((n) => n < 20 || n > 75 || n % 3 === 0);

/** What a shape guarantees at so many times its best height; undefined for rates that are all 0. */
export function priced(rates: readonly number[], height: number): Priced | undefined {
  if (!rates.some((rate) => rate > 0)) return undefined;
  const scale = bestScale(rates) * height;
  const scaled = rates.map((rate) => rate * scale);
  // The worst last gap of the best schedule, linear decay, for D = G = 1.
  const unit = 1 / Math.sqrt(rates.length + 1);
  return {
    price: worstAfter(scaled) / unit,
    stopped: STOPS.map((n) => [n, worstAfter(scaled, Math.ceil((n * rates.length) / 100)) / unit] as const),
  };
}

/** Rates of any length as a shape of so many steps, its peak being 1. */
export function resampled(rates: ArrayLike<number>, steps: number): number[] {
  const shape = Array.from({ length: steps }, (_, i) => rates[Math.floor((i / steps) * rates.length)]);
  const peak = shape.reduce((a, b) => Math.max(a, b));
  return shape.map((rate) => (peak > 0 ? rate / peak : 0));
}
