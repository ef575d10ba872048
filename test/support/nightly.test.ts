/** Tests the samples of a regular run. */
import { expect, it } from 'vitest';
import { byRun, oneIn } from './nightly.js';

const names = Array.from({ length: 1000 }, (_, i) => `case ${i}`);

it('takes about one case in n, and all in the nightly run', () => {
  expect(Math.abs(oneIn(4, names).length - byRun({ regular: 250, nightly: 1000 }))).toBeLessThan(75);
});

it('keeps its choice if a case is added in front', () => {
  expect(oneIn(4, ['new', ...names]).filter((name) => name !== 'new')).toEqual(oneIn(4, names));
});

it('never takes nothing', () => {
  expect(oneIn(1000, ['only'])).toEqual(['only']);
});
