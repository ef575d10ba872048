import type { Stream } from '../numerics/random.js';
import type { Problem } from './problem.js';

/** The start and another point, then random points around the two in turn, on several scales of how far x_0 is from x*. */
export function* scattered(
  { start, minimizer }: Problem,
  other: readonly number[],
  stream: Stream,
  count: number,
): Generator<Float64Array> {
  const size = Math.max(1e-3, ...start.map((xi, i) => Math.abs(xi - (minimizer?.[i] ?? 0))));
  for (let number = 0; number < count; number++) {
    const reach = number < 2 ? 0 : size * 10 ** (1 - 3 * stream.uniform());
    yield Float64Array.from(number % 2 === 0 ? start : other, (xi) => xi + reach * stream.normal());
  }
}
