/** Lists the tests that a theorem does not get because of its form, or because its scenarios were chosen. */

import { plural } from '../../../common/layout.ts';
import { MAX_OUTCOMES } from '../../../model/simulation/dense/conditionalMean.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';

/** The worst case and the proof are not listed, since their stages give their own reasons. */
export function listSkippedTests(underTest: TheoremUnderTest): string[] {
  const chosen = underTest.library.testedScenarios?.join(', ');
  return [...(chosen ? [`other problems: the tests are on ${chosen}`] : []), ...skippedForSystem(underTest)];
}

function skippedForSystem({ theorem: { system }, skipped }: TheoremUnderTest): string[] {
  if (!system) return [];
  const tests = [`units: the method has ${system.feature}`];
  if (!system.hasObjective) tests.push('search at large sizes: the method has no objective');
  if (!system.hasIterate) tests.push('test for vacuity: no variable is a point of the problem in each iteration');
  if (skipped.count > 0)
    tests.push(
      `at least ${plural(skipped.count, 'instance')}: a conditional expectation has more than ${MAX_OUTCOMES} outcomes or a high cost`,
    );
  return tests;
}
