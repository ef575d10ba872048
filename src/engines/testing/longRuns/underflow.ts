/**
 * Follows a run beyond the point at which it underflows, since float64 is no evidence for the iterations after that.
 *
 * Take RMSProp with the weight 0.999 on f(x) = 0.45*x^2. The gap falls to 1e-2029, while the denominator decays and the
 * step size grows. Then the run is unstable, and the gap exceeds its initial value near k = 4,000. In float64 the
 * iterate has become exactly 0 long before, and stays there. With 60 digits, the exponents have no such limit.
 */

import { abortingAfter, WORK_PER_SECOND, withExtraBudget } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { type ComparisonRecord, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import { auditDecision, type Decision, decide } from '../confirm/confirm.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { confirming } from '../verdict/budget.ts';

/** The number of test cases that are examined in float64, of which one is repeated. */
const CANDIDATES = 8;
/** The limit on that repetition. */
const WORK = 4 * WORK_PER_SECOND;
/** The number of iterations at which it is compared. */
const CHECKPOINTS = 256;
/** A run that ends exactly at a minimizer leaves rounding errors above this size, or none. */
const BELOW_ROUNDING = 1e-100;

/** Returns a violation that an underflow hides in one of the test cases, if the repeated one has any. */
export function findHiddenViolation(
  { underTest, seed, effort }: TestRunner,
  claim: Claim,
  testCases: Iterable<TestCase>,
): { testCase: TestCase; decision: Decision } | undefined {
  const runner = new TestRunner(underTest, seed, effort);
  const recordsOf = (testCase: TestCase, options: Partial<Parameters<typeof comparisonRecords>[3]>) => {
    const entry: LabeledTestCase = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' };
    return (
      attemptFarOut(() => comparisonRecords(runner, claim, entry, { run: 0, mode: 'every-run', ...options })) ?? []
    );
  };
  const isTiny = ({ comparison: { left } }: ComparisonRecord): boolean => left !== 0 && Math.abs(left) < BELOW_ROUNDING;
  const fades = (testCase: TestCase): boolean => recordsOf(testCase, { isRough: true }).some(isTiny);
  return withExtraBudget(WORK, () => {
    const testCase = Iterator.from(testCases).take(CANDIDATES).find(fades);
    if (!testCase) return undefined;
    const { T } = testCase.parameters;
    const within = [...new Set(Array.from({ length: CHECKPOINTS }, (_, i) => Math.ceil(((i + 1) * T) / CHECKPOINTS)))];
    const repeated = abortingAfter(WORK, () => recordsOf(testCase, { precision: '60 digits, snapped', within }));
    const first = repeated?.value.find(({ comparison }) => comparison.outcome === 'violated');
    if (!first) return undefined;
    const decision = confirming(effort, () => decide(runner, claim, [first], 'every-run'));
    return { testCase, decision: auditDecision(underTest, testCase, decision) };
  });
}
