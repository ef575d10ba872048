/** Lengthens the short run of a test case, so that a figure shows convergence. */

import { ruledOut } from '../../model/simulation/cases/userTestCase.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { attempt, simulateWithin } from './simulate.ts';

/** A run with fewer iterations is lengthened to `LONG_RUN`. */
const SHORT_RUN = 10;
const LONG_RUN = 40;
/** If the epochs of a method double in length, 40 of them would never end. */
const MAX_SECONDS = 2;

/**
 * Returns the test case with a longer horizon, if its hypotheses allow that and the further iterations move within the
 * bound.
 */
export function withLongerRun(underTest: TheoremUnderTest, testCase: TestCase, claim: number, seed: number): TestCase {
  const { theorem } = underTest;
  const { parameters } = testCase;
  if (!theorem.method || !(parameters.T < SHORT_RUN) || theorem.claims[claim].expected !== 'holds') return testCase;
  const longer = { ...testCase, parameters: { ...parameters, T: LONG_RUN } };
  // Some problems exist only for their own horizon.
  const isInside = attempt(() => ruledOut(underTest, longer) === undefined);
  const series = isInside && simulateWithin(MAX_SECONDS, underTest, longer, { claim, seed, runs: 20 });
  if (!series) return testCase;
  const { at, measured, violated } = series;
  const hasMoved = measured.values.at(-1) !== measured.values.at(-SHORT_RUN);
  return at.length >= SHORT_RUN && hasMoved && !violated.includes(true) ? longer : testCase;
}
