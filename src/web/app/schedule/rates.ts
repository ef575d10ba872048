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

/** Rates of any length as a shape of so many steps, its peak being 1. */
export function resampled(rates: ArrayLike<number>, steps: number): number[] {
  const shape = Array.from({ length: steps }, (_, i) => rates[Math.floor((i / steps) * rates.length)]);
  const peak = shape.reduce((a, b) => Math.max(a, b));
  return shape.map((rate) => (peak > 0 ? rate / peak : 0));
}
