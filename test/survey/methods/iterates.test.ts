/** Compares each method of the survey with its pseudocode. A bound is often too loose to notice a wrong method. */
import { expect, it } from 'vitest';
import { PSEUDOCODE } from './index.js';
import { libraryIterates, plainIterates } from './pseudocode.js';

it.each(PSEUDOCODE)('$method.title has the iterates of its pseudocode', (pseudocode) => {
  const expected = plainIterates(pseudocode).map((x) => x.map((entry) => expect.closeTo(entry, 10)));
  expect(libraryIterates(pseudocode)).toEqual(expected);
});
