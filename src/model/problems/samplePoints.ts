/** Samples the points at which an assumption is tested on a concrete problem. */

import { maxOf } from '../../common/arrays.ts';
import { pow } from '../../numerics/pow.ts';
import type { Stream } from '../../numerics/random.ts';
import type { Problem } from './problem.ts';

/**
 * Yields the initial point, another point, and then random points around each in turn, at distances over three decades
 * around |x_0 - x*|.
 */
export function* samplePoints(
  { start, minimizer, testPoints }: Problem,
  other: readonly number[],
  stream: Stream,
  count: number,
): Generator<Float64Array> {
  if (testPoints) {
    const stride = Math.ceil(testPoints.length / count);
    return yield* testPoints.filter((_, i) => i % stride === 0).map((x) => x.slice());
  }
  const size = Math.max(1e-3, maxOf(start.map((xi, i) => Math.abs(xi - (minimizer?.[i] ?? 0)))));
  for (let number = 0; number < count; number++) {
    const radius = number < 2 ? 0 : size * pow(10, 1 - 3 * stream.uniform());
    yield Float64Array.from(number % 2 === 0 ? start : other, (xi) => xi + radius * stream.normal());
  }
}
