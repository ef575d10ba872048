/** Tests that the comparison with the recording notices small changes. */
import { expect, it } from 'vitest';
import { differences, toJson, withRoundingErrors } from './store.ts';

it('accepts rounding errors, relative to the largest value of a run', () => {
  expect(differences({ left: [1, 1e-20] }, { left: [1 + 1e-14, 3e-20] })).toEqual([]);
});

it.each([
  ['a value that changed by 1e-11', { left: [1, 0.5] }, { left: [1, 0.5 + 1e-11] }],
  ['a changed value on a small scale', { value: 1e-30 }, { value: 2e-30 }],
  ['a missing row', { left: [1, 0.5] }, { left: [1] }],
  ['an additional proof', { proofs: [] }, { proofs: [{ claim: 0 }] }],
  ['a changed verdict', { verdict: 'holds' }, { verdict: 'violated' }],
  ['NaN in place of infinity', { value: Number.POSITIVE_INFINITY }, { value: Number.NaN }],
])('reports %s', (_, recorded, current) => {
  expect(differences(toJson(recorded), toJson(current))).toHaveLength(1);
});

it('allows a rounding error only for the values that have shown one', () => {
  const recorded = withRoundingErrors([1, 2], [[1 + 1e-15, 2 + 1e-9]]);
  expect(recorded).toEqual([1, '2 ± 1.0e-7']);
  expect(differences(recorded, [1, 2 - 1e-8])).toEqual([]);
  expect(differences(recorded, [1 + 1e-11, 2 + 2e-7])).toHaveLength(2);
  expect(differences(recorded, [1, 'NaN'])).toHaveLength(1);
});
