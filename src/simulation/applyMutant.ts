/**
 * Applies a change to a theorem under test. A change is a mutant, which is a deliberately false variant of a claim, or
 * an ablation, which removes an assumption. A measure is a quantity that a run computes, such as the gap.
 */

import { keysOfMeasure } from '../language/ir/formula.js';
import { type Subject, underTest } from './experiment.js';
import { applyChange, type Change, type Claim, type Theorem } from './theorem.js';

/** Expands a change that applies to any claim into one change for each claim that should hold. */
export function perClaimChanges<C extends Change>(theorem: Theorem, change: C): C[] {
  if (!change.anyClaim) return [change];
  const each = theorem.claims.flatMap(({ expected }, claim) =>
    expected === 'violated' ? [] : [{ ...change, claim, anyClaim: false }],
  );
  return each.length > 0 ? each : [{ ...change, anyClaim: false }];
}

/** Applies a change, and keeps only the measures of the changed claim. The others may not exist on its test case. */
export function changedSubject(subject: Subject, change: Change & { readonly on?: unknown }): Subject {
  return withUsedMeasures(subject, applyChange(subject.theorem, change));
}

/** Reduces a theorem to one claim, whose assumptions become the theorem's. Measures of other claims would only cost time. */
export function withOnlyClaim(subject: Subject, claim: Claim): Subject {
  const assumptions = [...subject.theorem.assumptions, ...claim.assumes];
  return withUsedMeasures(subject, { ...subject.theorem, assumptions, claims: [{ ...claim, assumes: [] }] });
}

function withUsedMeasures({ id, library }: Subject, changed: Theorem): Subject {
  const { mentioned } = underTest(id, changed, library);
  const measures = changed.measures.filter(({ symbol }) => keysOfMeasure(symbol).some((form) => mentioned.has(form)));
  return underTest(id, { ...changed, measures }, library);
}
