/**
 * Validates an ablation, which shows that a hypothesis is necessary by test cases on which the claim fails without it.
 * Those test cases must violate only the hypotheses that the ablation names.
 */

import { isSame } from '../../../language/ir/traverse.ts';
import { applyChange } from '../../../model/definitions/applyChange.ts';
import { splitList } from '../../../model/definitions/parameterRules.ts';
import type { Ablation } from '../../../model/definitions/theorem.ts';
import type { BrokenHypothesis } from '../../../model/simulation/cases/admissibility.ts';
import { EXACT_GRADIENTS, violatedHypotheses } from '../../../model/simulation/cases/userTestCase.ts';
import { resolveDeclaredCase } from '../../../model/simulation/setup/declaredCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';

/**
 * Returns why an ablation is invalid, or undefined. Its field `drops` lists what it removes: 'convex, eta' names an
 * assumption, and a parameter that leaves its range. An ablation whose test cases satisfy all hypotheses must change
 * the method or the claim instead.
 */
export function validateAblation(underTest: TheoremUnderTest, ablation: Ablation): string | undefined {
  const {
    drops,
    droppedConditions = [],
    anyClaim,
    method,
    with: formulas,
    observe,
    parameters,
    left,
    right,
    when,
  } = ablation;
  const variant = theoremUnderTest(
    underTest.id,
    anyClaim ? underTest.theorem : applyChange(underTest.theorem, ablation),
    underTest.library,
  );
  const broken = [ablation.on]
    .flat()
    .flatMap((declaredCase) => [...violatedHypotheses(variant, resolveDeclaredCase(underTest, declaredCase))]);
  const hasChanges = [method, formulas, observe, parameters, left, right, when].some((edit) => edit !== undefined);
  if (broken.length === 0 && !hasChanges)
    return 'the ablation removes nothing: the test case satisfies all assumptions';
  // An assumption may be named with its constants and its function, as in 'smooth(L)@each'.
  const names = splitList(drops).map((name) => name.split(/[(@]/)[0].trim());
  // Another method may use noise although the theorem's own does not.
  if (method) names.push(EXACT_GRADIENTS);
  const isNamed = ({ hypothesis }: BrokenHypothesis): boolean =>
    typeof hypothesis === 'string'
      ? names.includes(hypothesis)
      : droppedConditions.some((condition) => isSame(condition, hypothesis));
  const others = new Set(broken.filter((assumption) => !isNamed(assumption)).map(({ text }) => text));
  return others.size > 0 ? `it also drops ${[...others].join('; ')}` : undefined;
}
