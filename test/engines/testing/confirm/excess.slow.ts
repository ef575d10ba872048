/** An excess or a NaN that was seen never ends in a pass, and a true, tight bound still holds. */

import { describe, expect, it } from 'vitest';
import { isTight } from '../../../../src/api/tightness.ts';
import { testClaim } from '../../../../src/engines/testing/testClaim.ts';
import { verdictOf } from '../../../../src/engines/testing/verdict/claimResult.ts';
import { property } from '../../../../src/fast-check.ts';
import { check } from '../../../../src/index.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { evidenceRows } from '../../../../src/output/format/evidence.ts';
import { runRaces } from '../../../support/races.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { stated } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';
import { failureOf, lateExcess } from './excessFixtures.ts';

describe('property', () => {
  it.each(oneIn(2, ['sqrt(a - 1/2) <= 1', 'E[sqrt(a - 1/2 + z^2/100)] <= 2']))(
    'fails for a NaN in %s',
    async (claim) => {
      const where = ['0 <= a <= 1', ...(claim.includes('z') ? ['z ~ N(0, 1)'] : [])];
      expect(await failureOf({ where, claim })).toMatch(/inconclusive.*NaN/s);
    },
  );

  it('shrinks a violation to another violation, and not to a NaN', async () => {
    const { theorem } = stated({ where: ['0 <= a <= 100'], claim: 'sqrt(a - 2) <= 0.1' });
    const isViolated = async (seed: number, endOnFailure: boolean) => {
      const { errorInstance } = await runDetails(property(theorem), { seed, endOnFailure });
      return String(errorInstance).includes('violated');
    };
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
    const violatedSeeds: number[] = [];
    for (const seed of seeds) if (await isViolated(seed, true)) violatedSeeds.push(seed);
    expect(violatedSeeds).not.toEqual([]);
    for (const seed of violatedSeeds) expect(await isViolated(seed, false)).toBe(true);
  });
});

describe('a late excess of a mean whose sign is unknown', () => {
  it('is left open by the long runs', () => {
    const underTest = stated(lateExcess);
    const { claims } = runRaces(new TestRunner(underTest, 1, effortOf({})), []);
    expect(claims[0].whyUndecided).toContain('exceeds the bound');
  });
});

it.each([
  ['a NaN after convergence', 'landscape/one-relu-unit'],
  ['an underestimated constant', 'stability/langevin-nonconvex'],
])('does not take %s for an excess', (_, id) => {
  expect(check(id).stages.search).toBe('holds');
});

it.each([
  ['f(x+) <= f(x) - |∇f(x)|^2/(2*L)', true],
  ['f(x+) <= f(x) - |∇f(x)|^2/(4*L)', false],
  ['f(x+) <= f(x)', false],
])('says of %s that it is attained: %s', (claim, isAttained) => {
  const { theorem } = stated({ assumes: ['smooth(L)'], method: 'x+ = x - ∇f(x)/L', claim });
  const verdict = check(theorem, { quick: true });
  expect(evidenceRows(verdict).join().includes('is attained')).toBe(isAttained);
  expect(isTight(verdict)).toBe(isAttained);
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
