import { normalCdf, sum } from 'boundlab/math';

/** Returns the Gaussian smoothing of the piecewise linear loss with these values at the margins 0, 1, 2, ... */
export function smoothed(values: readonly number[], s: number) {
  const kinks = values.map((value, j) => (values[j - 1] ?? value) - 2 * value + (values[j + 1] ?? value));
  const density = (u: number): number => Math.exp(-(u ** 2) / 2) / Math.sqrt(2 * Math.PI);
  const ramp = (u: number): number => u * normalCdf(u / s) + s * density(u / s);
  return {
    value: (margin: number): number => values[0] + sum(kinks.map((kink, j) => kink * ramp(margin - j))),
    bend: (margin: number): number => sum(kinks.map((kink, j) => kink * density((margin - j) / s))) / s,
    slope: (margin: number): number => sum(kinks.map((kink, j) => kink * normalCdf((margin - j) / s))),
  };
}
