/** The costly cases of regions.slow.ts. */
import { describe, expect, it } from 'vitest';
import { readBack } from '../../../support/roundTrip.ts';
import { CONTEXTS, GRID, ofStatement, theoremsIn, unlessRejected } from './regionsFixtures.ts';

describe('all pairs of numerical hypotheses', () => {
  it.each(Object.entries(CONTEXTS))('are read back from their reading if a is %s', (_, context) => {
    const changed = theoremsIn(context).flatMap((defined) => {
      if (!defined) return [];
      const before = ofStatement(defined);
      // Hypotheses that contradict each other may be rejected.
      const copy = unlessRejected(() => readBack(defined));
      const after = copy ? ofStatement(copy) : () => false;
      return GRID.some((a) => GRID.some((b) => before(a, b) !== after(a, b))) ? defined.reading()[1] : [];
    });
    expect(changed).toEqual([]);
  });

  it('are rejected in at most 5% of the cases', () => {
    const all = Object.values(CONTEXTS).flatMap(theoremsIn);
    expect(all.filter((defined) => !defined).length / all.length).toBeLessThanOrEqual(0.05);
  });
});
