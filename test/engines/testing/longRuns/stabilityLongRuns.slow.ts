/** Tests that long coupled runs refute false stability bounds, which come without a counterexample. */
import { expect, it } from 'vitest';
import { check } from '../../../../src/index.ts';
import { changeClaim, smoothOut, withMomentum } from './stabilityLongRunsFixtures.ts';

it('is inconclusive about a false bound on the gap of a method with continuous noise', () => {
  expect(check(changeClaim(smoothOut, 'gap', { method: withMomentum }), { quick: true }).verdict).toBe('inconclusive');
});
