/**
 * Follows up the claims of a user whose tests also pass for a method that does not move.
 *
 * Take gap <= 1000*G*D/sqrt(T) for the subgradient method. The initial gap is at most G*D, so no method can fail before
 * T = 1e6. The search over scales looks for a test case on which standing still does fail, and the real method is then
 * tested on it. If there is none that can be afforded, nothing supports the claim, and it is inconclusive.
 */

import { plural } from '../../../common/layout.ts';
import { mapWithinBudget, withExtraBudget } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { Decision } from '../confirm/confirm.ts';
import { confirmExcess } from '../scaling/confirmExcess.ts';
import { findExcess } from '../scaling/explicitBound.ts';
import { followUpBudget } from '../verdict/budget.ts';
import { outcomeOfClaims, type SearchStage } from './searchStage.ts';
import { survivingMutant } from './vacuity.ts';

const STAYS_VACUOUS =
  'the tests also pass for a method that does not move, even in the longest runs. Prove the claim, or test a smaller bound';

/** The results of the searches, with the claims that were examined, and whether each has stayed vacuous. */
export type SearchWithVacuity = SearchStage & { readonly vacuous: ReadonlyMap<number, boolean> };

/** @param claims - The indices of the unproved claims that have passed all tests so far. */
export function followUpVacuousClaims(
  runner: TestRunner,
  pool: readonly LabeledTestCase[],
  claims: readonly number[],
  search: SearchStage,
): SearchWithVacuity {
  const vacuous = new Map<number, boolean>();
  const refuted = new Map(search.refuted);
  const open = new Map(search.open);
  mapWithinBudget(claims, (index) => {
    const claim = runner.underTest.theorem.claims[index];
    const closest = search.highest.get(index)?.entry;
    const mutant = survivingMutant(runner, claim, closest ? [closest, ...pool] : pool);
    const decision = mutant && withExtraBudget(followUpBudget(runner.effort), () => runLonger(runner, mutant, claim));
    vacuous.set(index, decision?.outcome === 'unknown');
    if (decision?.outcome === 'violated') refuted.set(index, { ...decision.violation, stage: 'large sizes', work: 0 });
    if (decision?.outcome === 'unknown') open.set(index, decision.reason);
  });
  return { ...search, ...outcomeOfClaims(refuted, open), refuted, open, vacuous };
}

function runLonger(runner: TestRunner, mutant: TestRunner, claim: Claim): Decision {
  const testCase = findExcess(mutant, claim);
  if (!testCase) return { outcome: 'unknown', reason: STAYS_VACUOUS };
  const decision = confirmExcess(runner, claim, testCase);
  if (decision.outcome !== 'unknown') return decision;
  const horizon = plural(testCase.parameters.T, 'iteration');
  return {
    outcome: 'unknown',
    reason: `a method that does not move fails only after ${horizon}, where ${decision.reason}`,
  };
}
