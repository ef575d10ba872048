/** Tests the committed index, from which a new clone answers `list` without parsing a theorem. */
import { expect, it } from 'vitest';
import { readStoredIndex } from '../../scripts/build/storedIndex.mjs';
import { buildIndex } from '../../src/api/catalog/buildIndex.js';

const ADVICE = 'Run npm run update -- reference.';

it('stores the index of the current theorems, as the current program computes it', () => {
  const stored = readStoredIndex();
  expect(stored, ADVICE).toBeDefined();
  expect(stored, ADVICE).toEqual(buildIndex());
});
