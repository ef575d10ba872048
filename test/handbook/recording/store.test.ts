/** Tests that the comparison with the recording notices small changes. */
import { expect, it } from 'vitest';
import { differences, toJson } from './store.js';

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
