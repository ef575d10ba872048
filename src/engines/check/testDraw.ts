/** Tests a theorem on one test case, as a draw of a fast-check property does. */

import { mapWithinBudget, WORK_PER_SECOND, withBudget } from '../../common/work.ts';
import { effortOf } from '../../model/simulation/effort.ts';
import { type LabeledTestCase, TestRunner } from '../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { testClaim } from '../testing/testClaim.ts';
import type { ClaimResult } from '../testing/verdict/claimResult.ts';

/** The budget of one draw. It equals that of all random tests of a quick check. */
export const DRAW_WORK = 5 * WORK_PER_SECOND;
/**
 * The largest sample unless it speaks against the claim. A tight bound on the square of a normal variable needs this
 * many runs.
 */
const RUNS = 16384;

/** The result of a claim on one test case, with the index of the claim. */
export type DrawResult = ClaimResult & { readonly claim: number };

/** Tests each claim that should hold, within the budget of a draw. */
export function testDraw(underTest: TheoremUnderTest, seed: number, entry: LabeledTestCase): DrawResult[] {
  const effort = effortOf({});
  const shortRunner = new TestRunner(underTest, seed, { ...effort, reserve: RUNS, utmost: RUNS });
  // With the same seed, the longer sample continues the same sequential test.
  const longRunner = new TestRunner(underTest, seed, effort);
  const claims = [...underTest.theorem.claims.entries()].filter(([, { expected }]) => expected === 'holds');
  const testAll = (): DrawResult[] =>
    mapWithinBudget(claims, ([index, claim]) => {
      const first = testClaim(shortRunner, claim, [entry]);
      const runs = first.sampled?.runs ?? 0;
      const needsMoreRuns =
        runs >= RUNS && !first.violation && (first.outcome === 'excess' || first.sampled?.isSuspect);
      const second = needsMoreRuns ? testClaim(longRunner, claim, [entry]) : first;
      // The budget may end the second sample early, which must not hide an excess.
      const result = (second.sampled?.runs ?? 0) > runs ? second : first;
      return { claim: index, ...result };
    });
  return withBudget(DRAW_WORK, testAll).value;
}

export const drawnEntry = (testCase: TestCase): LabeledTestCase => ({
  testCase,
  scenario: scenarioLabel(testCase.instance),
  origin: 'drawn',
});
