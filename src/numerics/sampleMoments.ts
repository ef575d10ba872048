/** Summary statistics of a sample: its moments, and an estimate of how heavy its tail is. */

import { pow } from './pow.ts';

export interface Moments {
  readonly n: number;
  readonly mean: number;
  /** Standard deviation, denominator n - 1. */
  readonly sd: number;
  /** Third central moment over sd^3; 0 for a constant sample. */
  readonly skewness: number;
  /** The effective sample size (sum |y|)^2 / sum y^2. It is small if a few values dominate the mean. */
  readonly effectiveRuns: number;
}

/**
 * Computes the moments in two passes. Subtracting the first value makes the mean exact for a constant sample, and
 * avoids cancellation if the standard deviation is small.
 */
export function moments(sample: Float64Array): Moments {
  const n = sample.length;
  const shift = n > 0 ? sample[0]! : 0;
  let sum = 0;
  let absolute = 0;
  let squares = 0;
  for (let i = 0; i < n; i++) {
    const y = sample[i]!;
    sum += y - shift;
    absolute += Math.abs(y);
    squares += y * y;
  }
  const mean = shift + sum / n;
  let second = 0;
  let third = 0;
  for (let i = 0; i < n; i++) {
    const d = sample[i]! - mean;
    second += d * d;
    third += d * d * d;
  }
  const sd = Math.sqrt(second / (n - 1));
  return {
    n,
    mean,
    sd,
    skewness: sd > 0 ? third / n / pow(sd, 3) : 0,
    effectiveRuns: squares > 0 ? absolute ** 2 / squares : 0,
  };
}

/**
 * Estimates the tail index of a nonnegative sample; moments of a higher order are infinite. With the k = 1.5 sqrt(n)
 * largest values, the estimate is 1 / mean_i ln(y_(i) / y_(k+1)). It is 0 if y_(k+1) is 0, so that rare events count as
 * a heavy tail.
 *
 * @see Hill, Annals of Statistics 3 (1975).
 */
export function tailIndex(sample: Float64Array): number {
  const top = largest(sample, Math.floor(1.5 * Math.sqrt(sample.length)) + 1);
  const base = top[0]!;
  if (base === 0) return 0;
  let sum = 0;
  for (let i = 1; i < top.length; i++) sum += Math.log(top[i]! / base);
  return (top.length - 1) / sum;
}

/**
 * Returns the `count` largest values in ascending order. Candidates are collected in a buffer of twice that size, which
 * is halved whenever it is full, so most values cost one comparison.
 */
function largest(sample: Float64Array, count: number): Float64Array {
  const buffer = new Float64Array(2 * count);
  let size = 0;
  let threshold = -Infinity;
  const dropSmallest = () => {
    buffer.subarray(0, size).sort();
    buffer.copyWithin(0, Math.max(0, size - count), size);
    size = Math.min(size, count);
    threshold = buffer[0]!;
  };
  for (let i = 0; i < sample.length; i++) {
    if (sample[i]! <= threshold) continue;
    buffer[size++] = sample[i]!;
    if (size === buffer.length) dropSmallest();
  }
  dropSmallest();
  return buffer.subarray(0, size);
}
