/** Tests that the false theorems of the benchmark of power can still be derived from the handbook. */

import { expect, test } from 'vitest';
import { DEVELOPMENT_SET } from './development.ts';
import { buildFalseTheorem, editRule } from './falseTheorem.ts';
import { HELD_OUT_SET } from './heldOut.ts';

test.each([...DEVELOPMENT_SET, ...HELD_OUT_SET])('derives one claim without test cases from $id', (entry) => {
  const theorem = buildFalseTheorem(entry);
  expect(theorem.claims).toHaveLength(1);
  expect(theorem.claims[0].proof).toBeUndefined();
  expect(theorem).toMatchObject({ tight: [], mutants: [], ablations: [] });
});

test('throws if a change no longer applies', () => {
  const [entry] = DEVELOPMENT_SET;
  expect(() => buildFalseTheorem({ ...entry, edit: editRule({ beta: '0' }) })).toThrow('exactly once');
  expect(() => buildFalseTheorem({ ...entry, claim: 'missing' })).toThrow('no claim');
});
