/** Tests the committed index, from which a new clone answers `list` without parsing a theorem. */
import { expect, it } from 'vitest';
import { readOtherEntries, readStoredIndex } from '../../scripts/build/storedIndex.ts';
import { currentReadme } from '../../scripts/results/readme.ts';
import { buildIndex } from '../../src/api/catalog/buildIndex.ts';
import { findables } from '../../src/api/catalog/findables.ts';
import { read } from '../docs/pages.ts';
import { library } from '../support/library.ts';

const ADVICE = 'Run npm run update -- ID for the theorems that you changed, or else npm run update -- reference.';

it('has the numbers in the README that npm run update writes', () => {
  const wordsOf = (text: string): string[] => text.split(/\s+/);
  expect(wordsOf(read('README.md')), ADVICE).toEqual(wordsOf(currentReadme(readStoredIndex() ?? buildIndex())));
});

it('has no entry that depends on another theorem', () => {
  const { 'gd/pl-linear': _, ...others } = library.theorems;
  const id = 'gd/convex-last-iterate-exact';
  expect(findables({ ...library, theorems: others })(id)).toEqual(findables(library)(id));
});

it('stores the index of the current theorems, as the current program computes it', () => {
  const stored = readStoredIndex();
  expect(stored, ADVICE).toBeDefined();
  expect(stored, ADVICE).toEqual(buildIndex());
});

it('computes the entry of a named theorem again, and keeps the others', () => {
  const id = 'gd/pl-linear';
  const known = readOtherEntries([id]);
  expect(known?.theorems.length, ADVICE).toBe(Object.keys(library.theorems).length - 1);
  expect(buildIndex(known), ADVICE).toEqual(readStoredIndex());
});
