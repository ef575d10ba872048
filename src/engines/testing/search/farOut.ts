/**
 * Measures a test case outside the test ranges. Overflow and cancellation are normal there: a test case that high
 * precision cannot decide is skipped, and does not make the claim inconclusive.
 */

import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { testHypotheses } from '../confirm/hypothesisGate.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { FLOAT_DIGITS, type Violation } from '../verdict/claimResult.ts';
import type { SearchObjective } from './searchObjective.ts';

/** At most one of the fields is set, and none if the test case is skipped. */
export interface FarOutResult {
  readonly ratio?: number;
  readonly violation?: Violation;
  /** Set if high precision confirms an excess on a test case that fails its audit. */
  readonly whyUndecided?: string;
}

/** @param objective - Its only claim has the index 0. */
export function measureFarOut(runner: TestRunner, objective: SearchObjective, testCase: TestCase): FarOutResult {
  objective.refuted.clear();
  objective.open.clear();
  objective.unaudited.clear();
  const [reached] = attemptFarOut(() => objective.measure(testCase)) ?? [];
  const violation = objective.refuted.get(0) ?? objective.unaudited.get(0);
  if (violation && violation.digits > FLOAT_DIGITS && !testHypotheses(runner, violation.record, true))
    return objective.refuted.has(0) ? { violation } : { whyUndecided: objective.open.get(0) };
  return violation || objective.open.size > 0 ? {} : { ratio: reached?.ratio };
}
