/** The costly cases of hypotheses.slow.ts. */
import { describe, expect, test } from 'vitest';

import { library } from '../support/library.ts';
import { oneIn } from '../support/tiers.ts';
import { extensionsOf, violatedClaims } from './hypothesesFixtures.ts';

describe('no claim is violated outside its test ranges', () => {
  const extensions = Object.entries(library.theorems).flatMap(([id, theorem]) =>
    extensionsOf(id, theorem).map((testRanges) => ({ id, theorem, testRanges })),
  );
  for (const { id, theorem, testRanges } of oneIn(
    6,
    extensions,
    (wider) => wider.id + JSON.stringify(wider.testRanges),
  ))
    test(`${id} with ${JSON.stringify(testRanges)}`, () => {
      expect(violatedClaims(id, theorem, testRanges)).toEqual([]);
    });
});
