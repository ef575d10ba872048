/** The costly cases of excess.slow.ts. */
import { describe, expect, it } from 'vitest';
import { testClaim } from '../../../../src/engines/testing/testClaim.ts';
import { verdictOf } from '../../../../src/engines/testing/verdict/claimResult.ts';
import { property } from '../../../../src/fast-check.ts';
import { loadTheorem } from '../../../../src/index.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { stated } from '../../../support/stated.ts';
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

describe('a probability near its bound', { timeout: 120_000 }, () => {
  function verdictsOf(claim: string, seeds: number, runs?: number): Set<string> {
    const underTest = stated({ where: ['z ~ Uniform(0, 1)', '1 <= a <= 2'], claim });
    const effort = effortOf({ runs });
    const pool = drawPool(underTest, 1, effort)
      .filter(({ origin }) => origin === 'drawn')
      .slice(0, 1);
    const runners = Array.from({ length: seeds }, (_, seed) => new TestRunner(underTest, seed, effort));
    return new Set(runners.map((runner) => verdictOf(testClaim(runner, underTest.theorem.claims[0], pool))));
  }

  it('is refuted at every seed if it is 11% too large', () => {
    expect(verdictsOf('P[a*z <= 0.778*a] >= 0.8', 20)).toEqual(new Set(['violated']));
  });

  it.each([undefined, 8192])('holds at every seed if it equals the bound, with the limit %s on the runs', (runs) => {
    expect(verdictsOf('P[a*z <= 0.8*a] >= 0.8', 20, runs)).toEqual(new Set(['holds']));
  });
});
