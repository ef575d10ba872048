/** Tests that simulated runs are feasible points of their PEPs. */

import { describe, expect, it } from 'vitest';
import { familyOf } from '../../../src/api/catalog/areas.ts';
import { claimsWithPep } from '../../../src/engines/pep/evidence.ts';
import { attempts } from '../../../src/engines/pep/feasibility/attempts.ts';
import { embed } from '../../../src/engines/pep/feasibility/embed.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { stream } from '../../../src/numerics/random.ts';
import { library } from '../../support/library.ts';
import { byTier, oneIn, SEED } from '../../support/tiers.ts';
import { combination } from './combinations.ts';

/** A multiplier for the number of runs, and the seed. */
const TIMES = byTier({ gate: 1, robustness: 30 });

/** Describes the infeasible runs among the first ones at a horizon. */
function infeasibleRuns(
  underTest: TheoremUnderTest,
  claim: number,
  horizon: number,
  count: number,
): { seen: number; infeasibilities: string[] } {
  const infeasibilities: string[] = [];
  let seen = 0;
  for (const { scenario: place, infeasibility: fault } of attempts(underTest, claim, horizon, SEED)) {
    if (fault)
      infeasibilities.push(
        `${underTest.id}, claim ${claim}, ${horizon} steps on ${place}: ${fault.constraint} (${fault.violation})`,
      );
    if (++seen >= count) break;
  }
  return { seen, infeasibilities };
}

/** The claims that have a PEP. */
const posable = oneIn(3, Object.keys(library.theorems)).flatMap((id) => {
  const theorem = library.theorems[id];
  const underTest = theoremUnderTest(id, theorem, library);
  return theorem.method ? claimsWithPep(underTest).flatMap((yes, claim) => (yes ? [{ underTest, claim }] : [])) : [];
});
/** The number of runs that were tested, by folder. */
const reached = new Map<string, number>();
const families = [...new Set(posable.map(({ underTest }) => familyOf(underTest.id)))];

describe('every simulated run is feasible for the PEP', () => {
  it.each(families)('for the theorems in %s/, in any units', { timeout: 3e6 }, (family) => {
    const claims = posable.filter(({ underTest }) => familyOf(underTest.id) === family);
    const all = claims.flatMap(({ underTest, claim }) =>
      [1, 2].map((horizon) => infeasibleRuns(underTest, claim, horizon, 2 * TIMES)),
    );
    expect(all.flatMap(({ infeasibilities }) => infeasibilities)).toEqual([]);
    reached.set(
      family,
      all.reduce((sum, { seen }) => sum + seen, 0),
    );
  });

  it('for a method that makes random choices of its own and has noisy gradients', () => {
    const id = 'distributed/async-sgd-random-arrivals';
    const underTest = theoremUnderTest(id, library.theorems[id], library);
    expect(infeasibleRuns(underTest, 2, 1, 60)).toEqual({ seen: 60, infeasibilities: [] });
  });

  it('for an exact line search along a direction at whose end the gradient overflows', () => {
    const id = 'momentum/conjugate-gradient-fletcher-reeves';
    const instance = { rows: [[5, 5]], temperature: 0.05, center: [0, 0], start: [3, 1] };
    const testCase = { instance: { objective: { scenario: 'convex/log-sum-exp', instance } }, parameters: { T: 1 } };
    const underTest = theoremUnderTest(id, library.theorems[id], library);
    const { infeasibility } = embed(underTest, testCase, 0, 1, { value: 2 ** 40, length: 2 ** -10 });
    expect(infeasibility).toBeUndefined();
  });

  it('and nearly all folders have such runs', () => {
    const counts = [...reached.values()];
    expect(counts.filter((runs) => runs > 0).length).toBeGreaterThanOrEqual(0.8 * counts.length);
  });

  it('for random combinations of methods and claims', { timeout: 3e6 }, () => {
    let runs = 0;
    const infeasibilities: string[] = [];
    for (let draw = 0; draw < 60 * TIMES; draw++) {
      const random = stream(SEED, 'combination', draw);
      const found = infeasibleRuns(combination(random), 0, 1 + random.index(3), 3);
      runs += found.seen;
      infeasibilities.push(...found.infeasibilities);
    }
    expect(infeasibilities).toEqual([]);
    expect(runs).toBeGreaterThan(60 * TIMES);
  });
});
