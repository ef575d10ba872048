/**
 * Applies a change to a theorem under test. A change is a mutant, which is a deliberately false variant of a claim, or
 * an ablation, which removes an assumption. A measure is a quantity that a run computes, such as the gap.
 */

import { keysOfMeasure } from '../../../language/ir/formula.ts';
import { applyChange } from '../../definitions/applyChange.ts';
import type { Claim } from '../../definitions/claim.ts';
import type { Change, Theorem } from '../../definitions/theorem.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../setup/theoremUnderTest.ts';

/** Expands a change that applies to any claim into one change for each claim that should hold. */
export function perClaimChanges<C extends Change>(theorem: Theorem, change: C): C[] {
  if (!change.anyClaim) return [change];
  const each = theorem.claims.flatMap(({ expected }, claim) =>
    expected === 'violated' ? [] : [{ ...change, claim, anyClaim: false }],
  );
  return each.length > 0 ? each : [{ ...change, anyClaim: false }];
}

/** Applies a change, and keeps only the measures of the changed claim. The others may not exist on its test case. */
export function changeTheorem(
  underTest: TheoremUnderTest,
  change: Change & { readonly on?: unknown },
): TheoremUnderTest {
  return withUsedMeasures(underTest, applyChange(underTest.theorem, change));
}

/**
 * Reduces a theorem to one claim, whose assumptions become the theorem's. Measures of other claims would only cost
 * time.
 */
export function withOnlyClaim(underTest: TheoremUnderTest, claim: Claim): TheoremUnderTest {
  const assumptions = [...underTest.theorem.assumptions, ...claim.assumes];
  return withUsedMeasures(underTest, { ...underTest.theorem, assumptions, claims: [{ ...claim, assumes: [] }] });
}

function withUsedMeasures({ id, library }: TheoremUnderTest, changed: Theorem): TheoremUnderTest {
  const { mentioned } = theoremUnderTest(id, changed, library);
  const measures = changed.measures.filter(({ symbol }) => keysOfMeasure(symbol).some((form) => mentioned.has(form)));
  return theoremUnderTest(id, { ...changed, measures }, library);
}
