/** The costly cases of excess.slow.ts. */
import { describe, expect, it } from 'vitest';
import { property } from '../../../../src/fast-check.ts';
import { loadTheorem } from '../../../../src/index.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { failureOf, lateExcess } from './excessFixtures.ts';

describe('property', () => {
  it('fails for a generalization gap above its bound, which samples cannot refute', async () => {
    const tooSmall = loadTheorem('stability/langevin-nonconvex').withClaim('E[genGap] <= G*C/(100*n)*sqrt(beta*eta*k)');
    const { errorInstance } = await runDetails(property(tooSmall), { seed: 1, numRuns: 10, endOnFailure: true });
    expect(String(errorInstance)).toMatch(/inconclusive.*exceeds the bound/s);
  });
});

describe('a late excess of a mean whose sign is unknown', () => {
  it('fails the property', async () => {
    expect(await failureOf(lateExcess)).toMatch(/inconclusive.*in a run of/s);
  });
});
