/**
 * Finds a hypothesis whose constants are too large on every tested problem, so that only a smaller class was tested.
 */

import { isCondition, type Requirement } from '../../../model/problems/assumption.ts';
import { nearestAssumptionText } from '../../../model/problems/conditions/nearestAssumption.ts';
import type { LabeledTestCase } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import { requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { premisesOf, tightTerms } from '../../../model/simulation/setup/writtenHypotheses.ts';

/**
 * Returns a warning unless each term of each certified hypothesis is tight on some test case.
 *
 * A hypothesis that is written as a formula is certified if its constants follow from the built-in assumptions that a
 * scenario satisfies. E[|g|^2] <= a*|∇f|^2 + b has two terms. One is tight on a problem that needs it, up to a constant
 * factor.
 */
export function untestedTightness(underTest: TheoremUnderTest, pool: readonly LabeledTestCase[]): string | undefined {
  const { library, theorem, id } = underTest;
  if (theorem.problem) return undefined;
  const isTight = (hypothesis: Requirement): boolean => {
    let tight: readonly boolean[] = [];
    return pool.some(({ testCase }) => {
      const setup = buildSetup(underTest, testCase.instance);
      const terms = tightTerms(hypothesis, setup, factsOf(library, setup));
      if (terms.length > 0) tight = terms.map((isTightHere, j) => isTightHere || tight[j]);
      return tight.length > 0 && tight.every(Boolean);
    });
  };
  const loose = requirementsOf(library, theorem, `theorem ${id}`, 'all')
    .map(({ requirement }) => requirement)
    .find((hypothesis) => premisesOf(hypothesis.fact).length > 0 && !isTight(hypothesis));
  if (!loose) return undefined;
  const problem = `no tested problem is known to satisfy ${loose.text} tightly, so the tests cover only a smaller class`;
  const nearest = isCondition(loose.property) && nearestAssumptionText(loose.property, library.assumptions);
  return nearest ? `${problem}. ${nearest.slice(0, -1)}` : problem;
}
