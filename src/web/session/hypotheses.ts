/** Judges the hypotheses of the displayed claim on the displayed run. No preset has a say in this. */

import { conjunction } from '../../language/ir/build.ts';
import { freeSymbols } from '../../language/ir/formula.ts';
import { conjuncts } from '../../language/ir/traverse.ts';
import { withOnlyClaim } from '../../model/simulation/cases/applyMutant.ts';
import { ruledOut, violatedHypotheses } from '../../model/simulation/cases/userTestCase.ts';
import { floatScopeOf } from '../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

/**
 * Makes hypotheses of those conditions of a claim that are known before the run. Under `when k >= 1 and eta*L <= 1`, a
 * longer step then gives a run outside the theorem, next to the bound, instead of a run without any comparison.
 */
export function withConditionsOfClaim(
  underTest: TheoremUnderTest,
  index: number,
  testCase: TestCase,
): TheoremUnderTest {
  const { theorem } = underTest;
  const claim = theorem.claims[index];
  if (!claim.when) return underTest;
  const scope = floatScopeOf(underTest, testCase);
  const { known = [], later = [] } = Object.groupBy(conjuncts(claim.when), (condition) =>
    freeSymbols(condition).every((symbol) => symbol !== 'k' && symbol in scope) ? 'known' : 'later',
  );
  const claims = theorem.claims.with(index, { ...claim, when: conjunction(later) });
  return { ...underTest, theorem: { ...theorem, claims, conditions: [...theorem.conditions, ...known] } };
}

/** Lists the hypotheses of the theorem and of one claim that a test case violates. */
export function brokenHypotheses(underTest: TheoremUnderTest, index: number, testCase: TestCase): string[] {
  const claim = underTest.theorem.claims[index];
  const judged = claim.assumes.length > 0 ? withOnlyClaim(underTest, claim) : underTest;
  const broken = Array.from(violatedHypotheses(judged, testCase), ({ text }) => text);
  return broken.length > 0 ? broken : [ruledOut(judged, testCase) ?? []].flat();
}
