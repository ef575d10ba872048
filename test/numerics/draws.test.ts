import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawMany, drawOne } from '../../src/numerics/draws.ts';

it.each([0, 1, -7, 2 ** 32 - 1])('draws what fast-check draws with the seed %d', async (seed) => {
  const arbitrary = fc.array(fc.integer());
  const expected = await fc.sample(arbitrary, { seed, numRuns: 200 });
  expect(drawMany(arbitrary, seed, 200)).toEqual(expected);
  expect(drawOne(arbitrary, seed)).toEqual(expected[0]);
});
