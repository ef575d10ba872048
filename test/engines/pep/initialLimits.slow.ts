/** A worst case may start closer to the minimizer than its initial condition allows. */
import { expect, it } from 'vitest';
import { worstCase } from '../../../src/index.ts';

it('finds no contradiction if the worst case of a measured bound starts at the minimizer', () => {
  const set = { a: 1, b: 1, alpha: 4.5, mu: 0.1, L: 1 };
  const result = worstCase('second-order/lbfgs-multi-batch-strongly-convex', { steps: 1, set });
  expect(result).toMatchObject({ verdict: 'holds', exactness: 'exact' });
});
