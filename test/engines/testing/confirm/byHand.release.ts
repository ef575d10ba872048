/** The costly cases of byHand.slow.ts. */
import { describe, expect, it } from 'vitest';
import { checkWith } from './byHandFixtures.ts';

describe('a late violation', () => {
  it('does not pass after 100,000 iterations, which are too many for high precision', () => {
    const verdict = checkWith(1e5);
    expect([verdict.verdict, verdict.passed]).toEqual(['inconclusive', false]);
    expect(verdict.claims[0].reason).toMatch(/measured\/bound reaches 3\.4\d* in float64/);
  });
});
