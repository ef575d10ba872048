/** Tests one claim on fast-check's draws until enough of them are decided. The survey and its tests count these. */

import { WORK_PER_SECOND, withBudget } from '../../common/work.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { withOnlyClaim } from '../../model/simulation/cases/applyMutant.ts';
import { ClaimTestCases } from '../../model/simulation/cases/claimTestCases.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { draws } from '../../numerics/draws.ts';
import { hash } from '../../numerics/random.ts';
import type { ClaimResult } from '../testing/verdict/claimResult.ts';
import { drawnEntry, testDraw } from './testDraw.ts';

export interface RandomProblems {
  /** The number of different problems on which the claim was compared, and held. */
  readonly decided: number;
  /** The problem with a violation, or with an excess that is neither confirmed nor explained. */
  readonly failure?: { readonly testCase: TestCase; readonly result: ClaimResult };
}

/** The limit on the work of one problem, which is otherwise discarded unless it shows an excess. */
const WORK_PER_PROBLEM = 0.3 * WORK_PER_SECOND;
/** The limit on discarded draws. A condition on the data of a theorem can reject hundreds in a row. */
const MAX_DISCARDED_PER_PROBLEM = 1000;

/** Draws problems for a claim that should hold, until `count` are decided, one fails, or too many are discarded. */
export function testOnRandomProblems(
  whole: TheoremUnderTest,
  claim: Claim,
  { seed, count }: { readonly seed: number; readonly count: number },
): RandomProblems {
  const underTest = withOnlyClaim(whole, claim);
  const decided = new Set<string>();
  const claimSeed = hash(seed, underTest.seedName, whole.theorem.claims.indexOf(claim));
  const testCases = draws(new ClaimTestCases(underTest, underTest.theorem.claims), claimSeed);
  for (let drawn = 0; decided.size < count && drawn - decided.size <= count * MAX_DISCARDED_PER_PROBLEM; drawn++) {
    const testCase = testCases.next().value;
    const test = () => testDraw(underTest, seed, drawnEntry(testCase))[0];
    const limited = withBudget(WORK_PER_PROBLEM, test).value;
    const result = limited.outcome === 'excess' ? test() : limited;
    if (result.outcome === 'violated' || result.outcome === 'excess')
      return { decided: decided.size, failure: { testCase, result } };
    if (result.outcome === 'holds') decided.add(JSON.stringify(testCase));
  }
  return { decided: decided.size };
}
