/** Lengthens the short run of a test case, so that a figure shows convergence. */

import { seriesOf } from '../../api/experiments/seriesData.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { abortingAfter, WORK_PER_SECOND } from '../../common/work.ts';
import { violatedHypotheses } from '../../model/simulation/cases/userTestCase.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

/** A run with fewer iterations is lengthened to `LONG_RUN`. */
const SHORT_RUN = 10;
const LONG_RUN = 40;
/** If the epochs of a method double in length, 40 of them would never end. */
const MAX_WORK = 2 * WORK_PER_SECOND;

/**
 * Returns the test case with a longer horizon, if its hypotheses allow that and the further iterations move within the
 * bound.
 */
export function withLongerRun(underTest: TheoremUnderTest, testCase: TestCase, claim: number, seed: number): TestCase {
  const { id, theorem, library } = underTest;
  const { instance, parameters } = testCase;
  if (!theorem.method || !(parameters.T < SHORT_RUN) || theorem.claims[claim].expected !== 'holds') return testCase;
  const longer = { ...testCase, parameters: { ...parameters, T: LONG_RUN } };
  try {
    if (Array.from(violatedHypotheses(underTest, longer)).length > 0) return testCase;
    const options = { instance, params: longer.parameters, claim, seed, ignoresHypotheses: true, runs: 20 };
    const series = abortingAfter(MAX_WORK, () => seriesOf(id, theorem, library, options));
    if (!series) return testCase;
    const { at, measured, violated } = series.value;
    const hasMoved = measured.values.at(-1) !== measured.values.at(-SHORT_RUN);
    return at.length >= SHORT_RUN && hasMoved && !violated.includes(true) ? longer : testCase;
  } catch (error) {
    // Some problems exist only for their own horizon.
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return testCase;
    throw error;
  }
}
