/** Tests the samples of the gate. */
import { expect, it } from 'vitest';
import { isRelease, oneIn } from './tiers.ts';

const names = Array.from({ length: 1000 }, (_, i) => `case ${i}`);

it('takes about one case in n, and all in the release suite', () => {
  expect(Math.abs(oneIn(4, names).length - (isRelease ? 1000 : 250))).toBeLessThan(75);
});

it('keeps its choice if a case is added in front', () => {
  expect(oneIn(4, ['new', ...names]).filter((name) => name !== 'new')).toEqual(oneIn(4, names));
});

it('never takes nothing', () => {
  expect(oneIn(1000, ['only'])).toEqual(['only']);
});
