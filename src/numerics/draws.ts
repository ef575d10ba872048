/** Draws from an arbitrary of fast-check. Its own `sample` and `assert` return promises, and `check` must not. */

import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** Yields the values that `fc.assert` tests with this seed, without end. */
export function* draws<T>(arbitrary: fc.Arbitrary<T>, seed: number): Generator<T, never> {
  // A property knows how often the draw with a given number should favor the ends of a range.
  const property = fc.property(arbitrary, () => true);
  const source = xorshift128plus(seed);
  for (let index = 0; ; index++) {
    source.jump();
    yield property.generate(new fc.Random(source), index).value[0];
  }
}

export const drawOne = <T>(arbitrary: fc.Arbitrary<T>, seed: number): T => draws(arbitrary, seed).next().value;

export const drawMany = <T>(arbitrary: fc.Arbitrary<T>, seed: number, count: number): T[] =>
  draws(arbitrary, seed).take(count).toArray();
