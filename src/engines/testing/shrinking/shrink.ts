/** Makes a counterexample small: few iterations, few coordinates and round numbers. */
import { withBudget, workLeft } from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { auditTestCase } from '../../../model/simulation/cases/validateScenario.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { hash } from '../../../numerics/random.ts';
import { decide } from '../confirm/confirm.ts';
import { attempt } from '../proposals/attempt.ts';
import { runProperty } from '../runProperty.ts';
import { estimateRatios, testBySampling } from '../sampling/sampled.ts';
import type { Violation } from '../verdict/claimResult.ts';
import { VISIBLE } from '../verdict/claimResult.ts';
import { isPrintable } from '../verdict/closedForm.ts';
import { earliestViolation } from './earliestViolation.ts';

/** Simulating this many iterations costs about as much as setting up a run. */
const ITERATIONS_PER_SETUP = 40;
/** From this number of entries on, listing the simpler versions of an array costs more than testing one of them. */
const LARGE_DATA = 100;
/** Data with more entries is not shrunk, because listing its simpler versions takes quadratic time and memory. */
const MAX_DATA = 500;
/** For a sampled claim: the runs on each simpler test case, and the standard errors by which it must fail. */
const SAMPLED = { runs: 256, errors: 4 } as const;
/** Shrinking in float64 may try this many times as many test cases as in high precision. */
const FLOAT_SPEEDUP = 4;

/**
 * Shrinks a counterexample: first to few iterations and a visible excess, then to few coordinates and round numbers.
 *
 * @param attempts - The number of short test cases that may be confirmed in high precision.
 */
export function shrink(runner: TestRunner, claim: Claim, violation: Violation, attempts: number): Violation {
  const { mode } = violation;
  const { underTest } = runner;
  const { at, entry } = violation.record;
  const entries = dataOf(entry.testCase).flat(2).length;
  if (violation.isShrunk || entries > MAX_DATA) return violation;
  if (mode === 'sampled') return shrinkSampled(runner, claim, violation, attempts);
  const budget = Math.ceil(attempts / (1 + (at.k ?? 0) / ITERATIONS_PER_SETUP + Math.floor(entries / LARGE_DATA) ** 2));
  const earliest = inHalf(() => earliestViolation(runner, claim, violation, mode, budget / 2));
  const original = earliest.record;
  const leastRatio = Math.min(VISIBLE, 1 + (original.comparison.ratio - 1) / 2);
  const excessOn = (testCase: TestCase): ComparisonRecord | undefined => {
    const record = largestExcess(
      runner,
      claim,
      { ...original.entry, testCase: testCase, scenario: scenarioLabel(testCase.instance) },
      original.run,
      mode,
    );
    return record && !(record.comparison.ratio < leastRatio) ? record : undefined;
  };
  const confirm = (record: ComparisonRecord | undefined): Violation | undefined => {
    const decision = record && decide(new TestRunner(underTest, runner.seed, runner.effort), claim, [record], mode);
    if (decision?.outcome !== 'violated') return undefined;
    // A degenerate problem may lack the properties that its scenario declares. A test case that was given explicitly
    // (origin 'case') is exempt, since an ablation violates assumptions on purpose.
    if (original.entry.origin !== 'case') auditTestCase(underTest, record!.entry.testCase);
    return decision.violation;
  };
  const inFloat64 = inHalf(() => smallest(underTest, original.entry.testCase, FLOAT_SPEEDUP * budget, excessOn));
  if (!inFloat64) return earliest;
  // Float64 may have shrunk the violation to a rounding error. Then every step is confirmed.
  return (
    attempt(() => confirm(inFloat64)) ??
    smallest(underTest, original.entry.testCase, budget, (testCase) => confirm(excessOn(testCase))) ??
    earliest
  );
}

/** Leaves half of the remaining work for the later steps. */
const inHalf = <T>(compute: () => T): T => withBudget(workLeft() / 2, compute).value;

const dataOf = ({ instance }: TestCase): unknown[] => Object.values(Object(instance.own));

/** Keeps a simpler test case if a few runs fail clearly, and tests the last one on new runs. */
function shrinkSampled(
  { underTest, seed, effort }: TestRunner,
  claim: Claim,
  violation: Violation,
  attempts: number,
): Violation {
  const { entry } = violation.record;
  const failureOn = (testCase: TestCase): LabeledTestCase | undefined => {
    const next = { testCase, scenario: scenarioLabel(testCase.instance), origin: entry.origin };
    const runner = new TestRunner(underTest, seed, effort);
    const estimates = estimateRatios(runner, claim, next, SAMPLED.runs, SAMPLED.errors);
    return estimates.some(({ ratio }) => ratio > 1) ? next : undefined;
  };
  const small = inHalf(() => smallest(underTest, entry.testCase, attempts, failureOn));
  if (!small) return violation;
  const independent = new TestRunner(underTest, hash(seed, 'small'), effort);
  return attempt(() => testBySampling(independent, claim, [small], 1, 'suspect'))?.violation ?? violation;
}

/**
 * Lets fast-check shrink a failing test case. Returns the failure of the simplest one, or undefined if no simpler one
 * fails.
 */
function smallest<Failure>(
  underTest: TheoremUnderTest,
  original: TestCase,
  budget: number,
  failureOn: (testCase: TestCase) => Failure | undefined,
): Failure | undefined {
  let last: Failure | undefined;
  const wasPrintable = dataOf(original).every(isPrintable);
  const holds = (testCase: TestCase): boolean => {
    if (testCase === original) return false;
    // Rounding some entries of a long array would destroy its formula.
    if (wasPrintable && !dataOf(testCase).every(isPrintable)) return true;
    const failure = attempt(() => failureOn(testCase));
    last = failure ?? last;
    return failure === undefined;
  };
  runProperty(underTest, [original], holds, budget);
  return last;
}

function largestExcess(
  { underTest, seed, effort }: TestRunner,
  claim: Claim,
  entry: LabeledTestCase,
  run: number,
  mode: ComparisonMode,
) {
  return comparisonRecords(new TestRunner(underTest, seed, effort), claim, entry, { run, mode })
    .filter(({ comparison }) => comparison.outcome === 'violated')
    .sort((a, b) => b.comparison.ratio - a.comparison.ratio || 0)
    .at(0);
}
