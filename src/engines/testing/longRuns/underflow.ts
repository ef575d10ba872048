/**
 * Follows a run beyond the point at which it underflows, since float64 is no evidence for the iterations after that.
 *
 * Take RMSProp with the weight 0.999 on f(x) = 0.45*x^2. The gap falls to 1e-2029, while the denominator decays and the
 * step size grows. Then the run is unstable, and the gap exceeds its initial value near k = 4,000. In float64 the
 * iterate has become exactly 0 long before, and stays there. With 60 digits, the exponents have no such limit.
 *
 * A schedule that keeps growing does the same. With the step size (1 + k/3000)/L, the gap on that function falls to
 * 1e-3853, and is back at its initial value near k = 10,400.
 */

import { abortingAfter, WORK_PER_SECOND, withExtraBudget } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { type ComparisonRecord, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { auditDecision, type Decision, decide } from '../confirm/confirm.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { largestNumber } from '../scaling/largestNumber.ts';
import { measureStepSizes } from '../scaling/stepSizes.ts';
import { confirming } from '../verdict/budget.ts';

/** An average with the usual weight 0.999 has forgotten its start after this many iterations. */
const HORIZON = 8192;
/**
 * A growing schedule is followed for this multiple of its time scale, which is the 3000 of the example, and for at most
 * the longest horizon. With a shorter time scale, the instability shows before the underflow. Such a schedule
 * makes every run unstable in the end, so it is worth several repetitions.
 */
const OF_SCHEDULE = { multiple: 6, longest: 32_768, leastTimeScale: 16, repetitions: 3 };
/** The number of test cases that are examined in float64. Usually only one of them is repeated. */
const CANDIDATES = 8;
/** The limit on the work of one repetition. */
const WORK = 4 * WORK_PER_SECOND;
/** The number of iterations at which it is compared. */
const CHECKPOINTS = 256;
/** A run that ends exactly at a minimizer leaves rounding errors above this size, or none. */
const BELOW_ROUNDING = 1e-100;

/** Returns the horizon up to which a step size that keeps growing is followed, if the method has one. */
function horizonOfSchedule(underTest: TheoremUnderTest, underflowed: (T: number) => Iterable<TestCase>) {
  const timeScale = largestNumber(underTest.theorem);
  if (timeScale < OF_SCHEDULE.leastTimeScale) return undefined;
  const T = Math.min(OF_SCHEDULE.longest, Math.max(HORIZON, Math.ceil(OF_SCHEDULE.multiple * timeScale)));
  const [testCase] = underflowed(T);
  const steps = testCase && attemptFarOut(() => measureStepSizes(underTest, testCase));
  return steps && steps.at(-1)! > 1.5 * steps[steps.length >> 1] ? T : undefined;
}

/**
 * Returns a violation that an underflow hides in one of the test cases, if it finds any.
 *
 * @param which - Whether any method is followed, or only one whose step size grows by a schedule.
 */
export function findHiddenViolation(
  { underTest, seed, effort }: TestRunner,
  claim: Claim,
  underflowed: (T: number) => Iterable<TestCase>,
  which: 'any method' | 'growing schedule',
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
  const repeat = (testCase: TestCase): Decision => {
    const { T } = testCase.parameters;
    const within = [...new Set(Array.from({ length: CHECKPOINTS }, (_, i) => Math.ceil(((i + 1) * T) / CHECKPOINTS)))];
    const repeated = abortingAfter(WORK, () => recordsOf(testCase, { precision: '60 digits, snapped', within }));
    const first = repeated?.value.find(({ comparison }) => comparison.outcome === 'violated');
    if (!first) return { outcome: 'holds' };
    const decision = confirming(effort, () => decide(runner, claim, [first], 'every-run'));
    return auditDecision(underTest, testCase, decision);
  };
  return withExtraBudget(WORK, () => {
    const ofSchedule = horizonOfSchedule(underTest, underflowed);
    if (ofSchedule === undefined && which === 'growing schedule') return undefined;
    return Iterator.from(underflowed(ofSchedule ?? HORIZON))
      .take(CANDIDATES)
      .filter(fades)
      .take(ofSchedule ? OF_SCHEDULE.repetitions : 1)
      .map((testCase) => ({ testCase, decision: repeat(testCase) }))
      .find(({ decision }) => decision.outcome !== 'holds');
  });
}
