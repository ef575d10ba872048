/** Reproduces a counterexample. It repeats one comparison of the claim's two sides, or else a statistical test. */

import { InstanceError, UnsupportedError } from '../../../common/errors.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { iterationText } from '../../../language/print/notation.ts';
import { averagedIn, type Claim, isQualitativeLimit, leadOf } from '../../../model/definitions/claim.ts';
import { firstAsymptoticIndex, type Theorem } from '../../../model/definitions/theorem.ts';
import { claimNumber, exactTestCase, type UserTestCase } from '../../../model/simulation/cases/userTestCase.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { type EffortOptions, effortOf } from '../../../model/simulation/effort.ts';
import { hasSolverDiverged } from '../../../model/simulation/run/rowStates.ts';
import { catchUnsupported, type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import type { Library } from '../../../model/simulation/setup/registry.ts';
import { scenarioLabel } from '../../../model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement, claimText } from '../../../model/simulation/text/describe.ts';
import { decide } from '../confirm/confirm.ts';
import { hasExactProbability, probabilityText } from '../confirm/confirmProbability.ts';
import { withExplicitConstant } from '../scaling/scaleSearch.ts';
import { testClaim } from '../testClaim.ts';
import { verdictOf } from '../verdict/claimResult.ts';
import { describeCase } from '../verdict/describeTestCase.ts';
import type { CaseDescription, Outcome, SampledInterval } from '../verdict/verdict.ts';

export interface ReplayOptions extends UserTestCase, EffortOptions {
  /** The indices of the comparison, such as k. Default: the comparison with the largest ratio. */
  readonly at?: Readonly<Record<string, number>>;
  /** The index of the claim. Default 0. */
  readonly claim?: number;
  /** The number of the random run. */
  readonly run?: number;
  readonly seed?: number;
  /** The constant of an asymptotic claim. */
  readonly constant?: number;
}

/** One comparison in one arithmetic. */
export interface ReplayedSides {
  readonly arithmetic: string;
  readonly measured: string;
  readonly bound: string;
  readonly ratio: number;
}

/** The result of reproducing a comparison. */
export interface Replay {
  readonly schema: 'boundlab/replay@1';
  readonly id: string;
  readonly claim: {
    readonly index: number;
    readonly text: string;
    /** The claim in its author's notation. */
    readonly statement: string;
    readonly when?: string;
    readonly quantifier: string;
  };
  readonly scenario: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  readonly description: CaseDescription;
  readonly at: Readonly<Record<string, number>>;
  readonly run: number;
  readonly verdict: Outcome;
  /** Why it is inconclusive, or why high precision is not available. */
  readonly reason?: string;
  /** Empty for a claim that was tested by sampling. */
  readonly sides: readonly ReplayedSides[];
  readonly sampled?: readonly Omit<SampledInterval, 'claim'>[];
}

/** Repeats one comparison in float64 and in high precision, or one statistical test. */
export function replay(id: string, theorem: Theorem, library: Library, options: ReplayOptions): Replay {
  const { seed = 1, run = 0, claim: index = 0, constant } = options;
  const original = theoremUnderTest(id, theorem, library);
  const asymptotic = theorem.asymptoticClaims[index - firstAsymptoticIndex(theorem)];
  const underTest =
    asymptotic && constant !== undefined ? withExplicitConstant(original, asymptotic.withConstant(constant)) : original;
  const runner = new TestRunner(underTest, seed, effortOf(options));
  const claim = claimNumber(underTest, underTest === original ? index : 0);
  const testCase = exactTestCase(underTest, options);
  const entry: LabeledTestCase = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'case' };
  const mode = comparisonMode(runner, claim, entry);
  const header = {
    schema: 'boundlab/replay@1' as const,
    id,
    claim: {
      index,
      text: claimText(claim),
      statement: claimStatement(claim),
      when: claim.when && formulaText(claim.when, claim.notation),
      quantifier: claim.quantifier.kind,
    },
    scenario: entry.scenario,
    instance: testCase.instance,
    params: testCase.parameters,
    description: {
      ...describeCase(underTest, testCase, mode === 'every-run' ? { seed, index: run } : undefined),
      ...leadOf(claim),
    },
  };
  const compared = mode && compareAgain(runner, claim, { entry, run, mode, at: options.at });
  const needsSampling = mode === 'probability' && compared?.verdict === 'inconclusive';
  if (compared && !needsSampling) return { ...header, run, ...compared };
  const result = testClaim(runner, claim, [entry]);
  const { reason, sampled } = result;
  return {
    ...header,
    run: 0,
    at: options.at ?? {},
    verdict: verdictOf(result),
    reason,
    sides: [],
    sampled: sampled?.intervals,
  };
}

/** Returns how the claim can be compared without sampling, if it can. */
function comparisonMode(runner: TestRunner, claim: Claim, entry: LabeledTestCase): ComparisonMode | undefined {
  switch (claim.quantifier.kind) {
    case 'in-expectation':
      return runner.exact(entry.testCase, averagedIn(claim)) instanceof UnsupportedError ? undefined : 'expectation';
    case 'with-probability':
      return hasExactProbability(runner, claim, entry.testCase) ? 'probability' : undefined;
    case 'almost-surely':
      return undefined;
    default:
      return isQualitativeLimit(claim) ? undefined : 'every-run';
  }
}

function compareAgain(
  runner: TestRunner,
  claim: Claim,
  {
    entry,
    run,
    mode,
    at,
  }: { entry: LabeledTestCase; run: number; mode: ComparisonMode; at?: Readonly<Record<string, number>> },
): Pick<Replay, 'at' | 'verdict' | 'reason' | 'sides'> {
  const found = worst(
    comparisonRecords(runner, claim, entry, { run, mode }).filter((record) => hasIndices(record, at)),
  );
  if (!found) throw noSuchComparison(claim, at);
  const decided = decide(runner, claim, [found], mode);
  // A sample path may end exactly at the threshold of an event, as 0.1 + 0.1 + 0.1 does at 0.3. The snapping arithmetic
  // treats a value within rounding of it as equal.
  const precision = mode === 'probability' ? '60 digits, snapped' : 'precise';
  const exactly = catchUnsupported(() =>
    comparisonRecords(runner, claim, entry, { run, mode, precision, only: [found] }),
  );
  const precise = exactly instanceof UnsupportedError ? [] : exactly;
  const divergence = hasSolverDiverged(runner.underTest, found.comparison.left) && { measured: 'NaN' };
  const inFloat64 = { ...sidesOf('float64', found, mode), ...divergence };
  const sides = [inFloat64, ...precise.map((record) => sidesOf('60 digits', record, mode))];
  const reason =
    decided.outcome === 'unknown' ? decided.reason : exactly instanceof UnsupportedError ? exactly.message : undefined;
  return { at: found.at, verdict: decided.outcome === 'unknown' ? 'inconclusive' : decided.outcome, reason, sides };
}

function worst(records: readonly ComparisonRecord[]): ComparisonRecord | undefined {
  return records.reduce<ComparisonRecord | undefined>(
    (best, other) => (best && !(other.comparison.ratio > best.comparison.ratio) ? best : other),
    undefined,
  );
}

function hasIndices(record: ComparisonRecord, at: Readonly<Record<string, number>> = {}): boolean {
  return Object.entries(at).every(([symbol, value]) => record.at[symbol] === value);
}

function sidesOf(arithmetic: string, { comparison }: ComparisonRecord, mode: ComparisonMode): ReplayedSides {
  const measured = mode === 'probability' ? probabilityText(comparison) : comparison.leftText;
  return { arithmetic, measured, bound: comparison.rightText, ratio: comparison.ratio };
}

function noSuchComparison(claim: Claim, at: Readonly<Record<string, number>> | undefined): InstanceError {
  return new InstanceError({
    where: 'at',
    problem: at
      ? `the claim does not apply at ${JSON.stringify(at)}${claim.when ? `, since it requires ${formulaText(claim.when, claim.notation)}` : ''}`
      : 'the claim applies to no iteration of this run',
    advice: `The iterations go from ${iterationText(0, claim.notation)} to the horizon ${claim.notation?.horizon ?? 'T'}.`,
  });
}
