/** Compares the sampler for many trials with the exact binomial distribution. */
import { expect, it } from 'vitest';
import { binomial, sampleBinomial } from '../../src/numerics/binomial.ts';
import { stream } from '../../src/numerics/random.ts';

const DRAWS = 20_000;

it.each([
  [5, 0.5],
  [17, 0.5],
  [40, 0.1],
  [10_000, 0.5],
])('has the distribution of %d trials with the probability %d', (n, p) => {
  const random = stream('binomial', n);
  const counts = new Array<number>(n + 1).fill(0);
  for (let draw = 0; draw < DRAWS; draw++) counts[sampleBinomial(n, p, random)]++;
  const { atMost } = binomial(n, p);
  let below = 0;
  const distances = counts.map((count, x) => Math.abs((below += count) / DRAWS - atMost(x)));
  // By the Dvoretzky-Kiefer-Wolfowitz inequality, a larger distance has a probability below 0.001.
  expect(Math.max(...distances)).toBeLessThan(2 / Math.sqrt(DRAWS));
});
