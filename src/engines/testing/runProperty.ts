/** Runs a predicate on test cases, and shrinks the first on which it is false. */

import { isOutOfWork } from '../../common/work.ts';
import { TestCaseArbitrary } from '../../model/simulation/cases/generateTestCase.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

/**
 * Tests a predicate on each test case until it is false, and then on simpler and simpler ones.
 *
 * The test cases are generated beforehand, because the stages of a check share them and their runs.
 *
 * @param shrinks - The largest number of simpler test cases that are tried, if the budget of work allows.
 */
export function runProperty(
  underTest: TheoremUnderTest,
  testCases: readonly TestCase[],
  holds: (testCase: TestCase) => boolean,
  shrinks = 0,
): void {
  const failure = testCases.find((testCase) => !holds(testCase));
  if (!failure || shrinks === 0) return;
  const arbitrary = new TestCaseArbitrary(underTest, []);
  let candidates = arbitrary.shrink(failure);
  for (let remaining = shrinks; ; remaining--) {
    const { done, value: simpler } = candidates.next();
    if (done || remaining === 0 || isOutOfWork()) return;
    if (!holds(simpler.value)) candidates = arbitrary.shrink(simpler.value);
  }
}
