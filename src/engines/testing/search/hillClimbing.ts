/** A local search for a counterexample to a claim that is expected to be false, such as a mutant. */

import type { Claim } from '../../../model/definitions/claim.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { ClaimResult } from '../verdict/claimResult.ts';
import { search } from './search.ts';

/**
 * If the claim has held so far, searches from the test case with the largest measured/bound. Random test cases find a
 * violation at the ends of several parameter ranges only for some seeds, whereas this search does for nearly all.
 */
export function refutedByClimbing(runner: TestRunner, claim: Claim, result: ClaimResult): ClaimResult {
  const { best, outcome } = result;
  if (!best || outcome !== 'holds' || claim.is === '=' || claim.is === '<=>') return result;
  const { refuted } = search(runner, [{ index: 0, claim }], { work: runner.effort.search, seen: [best.entry] });
  const violation = refuted.get(0);
  return violation ? { ...result, outcome: 'violated', reason: undefined, violation } : result;
}
