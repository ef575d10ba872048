/** The costly cases of runDefaults.slow.ts. */
import { expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';

it('measures the train/test gap with 1,000 examples and 10,000 iterations', () => {
  const { constants, rows } = simulateTestCase('stability/sgd-convex-uniform', {
    set: { n: 1000 },
    steps: 10_000,
    runs: 10,
  });
  expect(constants).toMatchObject({ n: 1000, T: 10_000 });
  expect(rows.at(-1)!.claims[0]!.ratio).toBeGreaterThan(0);
  expect(rows.at(-1)!.claims[0]!.ratio).toBeLessThan(1);
});
