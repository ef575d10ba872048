/**
 * Moves a counterexample to as few iterations as possible, where it is easiest to understand. Ratios are
 * measured/bound.
 */

import { isOutOfWork } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { stream } from '../../../numerics/random.ts';
import { decide } from '../confirm/confirm.ts';
import { attempt } from '../proposals/attempt.ts';
import { perturbTestCase } from '../proposals/perturbTestCase.ts';
import { VISIBLE, type Violation } from '../verdict/claimResult.ts';

/** The horizons that are tried. */
const STEPS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50, 100];
/** The smallest ratio for which a shorter counterexample is preferred. */
const CLEAR = 1.001;

/**
 * Runs a short local search at each horizon, in increasing order. At the first one with a violation, the search
 * continues until the excess is visible.
 *
 * @param mode - Whether one run or an exact expectation is compared with the bound.
 * @param budget - The total number of test cases.
 */
export function earliestViolation(
  runner: TestRunner,
  claim: Claim,
  violation: Violation,
  mode: ComparisonMode,
  budget: number,
): Violation {
  const { entry, at } = violation.record;
  const { theorem, seedName } = runner.underTest;
  const { T } = entry.testCase.parameters;
  if (T === undefined || entry.origin === 'case') return violation;
  const last = Math.max(at.k ?? T, theorem.horizon[0]);
  const fewer = STEPS.filter((steps) => steps < last && steps >= theorem.horizon[0]);
  const random = stream(runner.seed, seedName, 'soonest');
  const highestOf = (testCase: TestCase): ComparisonRecord | undefined =>
    attempt(() =>
      admissible(runner.underTest, testCase) ? highest(runner, claim, { ...entry, testCase }, mode) : undefined,
    );
  const climbAt = (steps: number): ComparisonRecord | undefined => {
    let testCase: TestCase = { ...entry.testCase, parameters: { ...entry.testCase.parameters, T: steps } };
    let best = highestOf(testCase);
    let radius = 0.3;
    for (let n = 0; n < budget / (fewer.length + 1) || isClear(best); n++) {
      if (n >= budget || (best && best.comparison.ratio >= VISIBLE) || isOutOfWork()) break;
      const nearby = attempt(() => perturbTestCase(runner.underTest, testCase, random, radius));
      const next = nearby && { ...nearby, parameters: { ...nearby.parameters, T: steps } };
      const record = next && highestOf(next);
      const isHigher = record !== undefined && !(record.comparison.ratio <= (best?.comparison.ratio ?? -1));
      radius = isHigher ? Math.min(0.5, 1.5 * radius) : Math.max(1e-3, 0.93 * radius);
      if (isHigher) [testCase, best] = [next!, record];
    }
    return best;
  };
  for (const steps of [...fewer, last]) {
    if (isOutOfWork()) break;
    const best = climbAt(steps);
    const decided = isClear(best) ? attempt(() => decide(runner, claim, [best!], mode)) : undefined;
    if (decided?.outcome === 'violated') return decided.violation;
  }
  return violation;
}

const isClear = (record: ComparisonRecord | undefined): boolean =>
  record?.comparison.outcome === 'violated' && record.comparison.ratio > CLEAR;

function highest(
  { underTest, seed, effort }: TestRunner,
  claim: Claim,
  entry: LabeledTestCase,
  mode: ComparisonMode,
): ComparisonRecord | undefined {
  const records = comparisonRecords(new TestRunner(underTest, seed, effort), claim, entry, { run: 0, mode });
  return records
    .filter(({ at, comparison }) => at.k !== 0 && comparison.outcome !== 'skipped')
    .sort((a, b) => b.comparison.ratio - a.comparison.ratio || 0)[0];
}
