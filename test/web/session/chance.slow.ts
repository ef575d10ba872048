/** Tests that the page never calls a true theorem violated because of its sample, and still refutes a false one. */

import { expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { readingOf } from '../../../src/web/app/theorem/reading.ts';
import { answer } from './opened.ts';

it('says "Violated" only once a counterexample is confirmed', () => {
  const id = 'momentum/heavy-ball-counterexample';
  const claim = library.theorems[id].claims.findIndex(({ expected }) => expected === 'violated');
  expect(readingOf(answer(id, { claim, isBrief: true })).word).toBe('Above the bound');
  expect(readingOf(answer(id, { claim })).word).toBe('Violated');
});

it('calls a run outside the hypotheses neither violated nor true', () => {
  const id = 'gd/convex-last-iterate-exact';
  expect(readingOf(answer(id, { testCase: 'drops 0' })).word).toBe('Above the bound');
  expect(readingOf(answer(id, { controlValues: { 'parameters.h': 2.2 } })).word).toBe('Outside the theorem');
});
