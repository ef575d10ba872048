/**
 * Tests a claim without sampling, by comparing its two sides on single runs, exact expectations or exact probabilities.
 *
 * All comparisons are first made in float64. A suspect is one that fails there, or has an undefined side. Suspects and
 * near ties are then repeated in high precision.
 */

import { UnsupportedError } from '../../common/errors.ts';
import { isOutOfWork } from '../../common/work.ts';
import { averagedIn, type Claim, isConditional } from '../../model/definitions/claim.ts';
import { auditTestCase } from '../../model/simulation/cases/validateScenario.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../model/simulation/compare/comparisonRecords.ts';
import { isRandomProblem, type LabeledTestCase, type TestRunner } from '../../model/simulation/run/testRunner.ts';
import { decide, PRECISE_DIGITS } from './confirm/confirm.ts';
import { areOutweighed } from './confirm/notFinite.ts';
import { runProperty } from './runProperty.ts';
import {
  type ClaimEvidence,
  type ClaimOutcome,
  type ClaimResult,
  FLOAT_DIGITS,
  INAPPLICABLE,
  OUT_OF_WORK,
  type ScenarioTally,
  tallyFor,
  VISIBLE,
  type Violation,
} from './verdict/claimResult.ts';
import { BY_HISTORY, EVERY_RUN } from './verdict/verdict.ts';

const EXACT_PROBABILITY = 'exact probability by enumeration';

/** Tests a claim on test cases that need no sampling. */
export function testDirectly(
  runner: TestRunner,
  claim: Claim,
  entries: readonly LabeledTestCase[],
  mode: ComparisonMode,
): ClaimResult {
  const comparisons = new FloatComparisons(runner, claim, mode);
  const violation = compareUntilRefuted(comparisons, entries);
  const { testMethods, best, tallies, randomProblems } = comparisons;
  const statistics = { testMethods: [...testMethods], best, tallies, randomProblems };
  if (violation) return { ...statistics, outcome: 'violated', violation, flags: [] };
  return { ...statistics, ...decideInHighPrecision(comparisons) };
}

/** The comparisons of one claim in float64, sorted by their outcome. */
class FloatComparisons {
  readonly tallies = new Map<string, ScenarioTally>();
  readonly testMethods = new Set<string>();
  readonly suspects: ComparisonRecord[] = [];
  readonly nearTies: ComparisonRecord[] = [];
  /** The comparison with the largest measured/bound among those that did not fail. */
  best?: ComparisonRecord;
  lastSkipped?: ComparisonRecord;
  /** The number of comparisons with a finite bound. An infinite bound cannot fail. */
  finiteCount = 0;
  /** The number of random problems with such a comparison. */
  randomProblems = 0;
  readonly runner: TestRunner;
  readonly claim: Claim;
  readonly mode: ComparisonMode;

  constructor(runner: TestRunner, claim: Claim, mode: ComparisonMode) {
    this.runner = runner;
    this.claim = claim;
    this.mode = mode;
  }

  /** Makes the comparisons of one test case, and returns the suspects among them. */
  compareOn(entry: LabeledTestCase): ComparisonRecord[] {
    const { runner, claim, mode } = this;
    const earlierCount = this.suspects.length;
    const earlierFinite = this.finiteCount;
    const runs = mode === 'every-run' && runner.isRandom(entry.testCase) ? runner.effort.runs : 1;
    this.testMethods.add(describeTestMethod(runner, claim, entry, mode));
    const tally = tallyFor(this.tallies, entry);
    tally.instances++;
    for (let run = 0; run < runs; run++) {
      tally.runs++;
      for (const record of comparisonRecords(runner, claim, entry, { run, mode })) this.add(record, tally);
    }
    if (isRandomProblem(entry) && this.finiteCount > earlierFinite) this.randomProblems++;
    return this.suspects.slice(earlierCount);
  }

  /** The budget ends a test only after at least one comparison that could have failed. */
  shouldStop(): boolean {
    return this.finiteCount > 0 && isOutOfWork();
  }

  private add(record: ComparisonRecord, tally: ScenarioTally): void {
    const { outcome, ratio } = record.comparison;
    if (outcome === 'skipped') this.lastSkipped = record;
    if (outcome === 'close') this.nearTies.push(record);
    if (outcome === 'violated' || outcome === 'undefined') this.suspects.push(record);
    if (outcome === 'skipped' || outcome === 'undefined') return;

    if (Number.isFinite(record.comparison.right)) this.finiteCount++;
    tally.comparisons++;
    // At k = 0 many bounds are attained by definition, which is no evidence of tightness.
    if (outcome === 'violated' || record.at.k === 0) return;
    tally.maxRatio = Math.max(tally.maxRatio, ratio);
    const bestRatio = this.best?.comparison.ratio ?? -1;
    if (!(ratio <= bestRatio)) this.best = record;
  }
}

/** Runs the fast-check property, which fails at the first clear violation that high precision confirms. */
function compareUntilRefuted(
  comparisons: FloatComparisons,
  entries: readonly LabeledTestCase[],
): Violation | undefined {
  const { runner, claim, mode } = comparisons;
  const entryByTestCase = new Map(smallestFirst(entries).map((entry) => [entry.testCase, entry]));
  let violation: Violation | undefined;
  let confirmationsLeft = runner.effort.precise;
  runProperty(runner.underTest, [...entryByTestCase.keys()], (testCase) => {
    if (comparisons.shouldStop()) return true;
    const suspects = comparisons.compareOn(entryByTestCase.get(testCase)!);
    const clearSuspect = suspects.find(({ comparison }) => comparison.ratio >= VISIBLE);
    if (!clearSuspect || confirmationsLeft <= 0) return true;
    confirmationsLeft--;
    const decision = decide(runner, claim, [clearSuspect], mode);
    if (decision.outcome === 'violated' && decision.violation.digits > FLOAT_DIGITS) violation = decision.violation;
    return violation === undefined;
  });
  return violation;
}

/** Decides a claim without a clear violation, from its suspects and then from its closest near ties. */
function decideInHighPrecision(
  comparisons: FloatComparisons,
): ClaimOutcome & Pick<ClaimEvidence, 'flags' | 'discardedRuns'> {
  const { runner, claim, mode, suspects, nearTies, lastSkipped, finiteCount } = comparisons;
  const flags: string[] = [];
  const { violation, roundingErrors, inconclusiveReason, discardedRuns } = decideSuspects(comparisons);
  if (violation) return { outcome: 'violated', violation, flags };
  if (roundingErrors > 0)
    flags.push(`${roundingErrors} float64 excesses were rounding, decided with ${PRECISE_DIGITS} digits`);

  let reason = inconclusiveReason;
  const borderline = nearTies.sort(byDecreasingRatio).slice(0, runner.effort.precise);
  if (lastSkipped) borderline.push(lastSkipped);
  for (const record of borderline) {
    if (comparisons.shouldStop()) break;
    const decision = decide(runner, claim, [record], mode);
    if (decision.outcome === 'violated') return { outcome: 'violated', violation: decision.violation, flags };
    if (decision.outcome !== 'unknown') continue;
    flags.push(decision.reason);
    if (finiteCount === 0) reason ??= decision.reason;
  }

  if (reason) {
    // An invalid scenario may have caused a NaN.
    const notANumber = suspects.find(({ comparison }) => comparison.outcome === 'undefined');
    if (notANumber && notANumber.entry.origin !== 'case') auditTestCase(runner.underTest, notANumber.entry.testCase);
    return { outcome: inconclusiveReason === undefined ? 'undecidable' : 'excess', flags: unique(flags), reason };
  }
  if (finiteCount + roundingErrors === 0 && borderline.length === 0) return { flags, ...INAPPLICABLE };
  return { outcome: 'holds', flags: unique(flags), ...(discardedRuns && { discardedRuns }) };
}

/** What high precision says about the comparisons that failed in float64. */
interface DecidedSuspects {
  readonly violation?: Violation;
  readonly inconclusiveReason?: string;
  /** The number of failures that were only rounding errors. */
  readonly roundingErrors: number;
  readonly discardedRuns?: number;
}

/** Repeats failed comparisons in high precision, the largest excess first. It sorts the suspects in place. */
function decideSuspects({ runner, claim, suspects: suspected, mode, finiteCount }: FloatComparisons): DecidedSuspects {
  const { precise } = runner.effort;
  // In float32, most runs exceed a tight bound by rounding. Deciding them needs no high precision, and so costs little.
  const limit = runner.underTest.theorem.method?.external ? Infinity : runner.effort.suspects;
  let inconclusiveReason: string | undefined;
  let violation: Violation | undefined;
  let roundingErrors = 0;
  let notFinite = 0;
  // Each run is represented by its worst comparison.
  const discarded = new Set<ComparisonRecord>();
  const runs = groupByRun(suspected.sort(byDecreasingRatio));
  // The worst comparison of a run is repeated first, and then its other comparisons together.
  const batches = runs
    .slice(0, limit)
    .flatMap(([worst, ...others]) => [[worst], others].map((suspects) => ({ worst, suspects })))
    .filter(({ suspects }) => suspects.length > 0);
  for (const [i, { worst, suspects }] of batches.entries()) {
    if (i > 0 && isOutOfWork()) {
      inconclusiveReason ??= `some runs that exceed the bound in float64 were not examined: ${OUT_OF_WORK}`;
      break;
    }
    // Runs without a finite excess come last. Once the result is inconclusive, only a few of them are repeated:
    // one suffices to resolve an overflow, and NaN remains NaN.
    if (inconclusiveReason && worst.comparison.outcome === 'undefined' && ++notFinite > precise) continue;
    const decision = decide(runner, claim, suspects, mode);
    if (decision.outcome === 'violated') {
      // Prefer a violation that is confirmed in high precision to a larger one in float64.
      if (decision.violation.digits > FLOAT_DIGITS) return { violation: decision.violation, roundingErrors };
      violation ??= decision.violation;
    } else if (decision.outcome === 'holds') roundingErrors += suspects.length;
    else if (!decision.isOverflow) {
      const count = discarded.size + Number(!discarded.has(worst));
      if (areOutweighed(count, finiteCount) && decision.mayBeDiscarded?.()) discarded.add(worst);
      else inconclusiveReason ??= decision.reason;
    }
  }
  if (runs.length > limit && !inconclusiveReason)
    inconclusiveReason = `${runs.length} runs exceed the bound in float64, and the ${limit} that do most by rounding only; a higher --level looks at more of them`;
  return { violation, inconclusiveReason, roundingErrors, discardedRuns: discarded.size };
}

const byDecreasingRatio = (a: ComparisonRecord, b: ComparisonRecord): number =>
  b.comparison.ratio - a.comparison.ratio || 0;

/**
 * Puts the theorem's examples first, and then sorts by the size of the instance, so that the first failure is easy to
 * read.
 */
function smallestFirst(entries: readonly LabeledTestCase[]): LabeledTestCase[] {
  const sizeOf = (data: unknown): number =>
    typeof data === 'object' && data !== null ? Object.values(data).reduce((sum, item) => sum + sizeOf(item), 0) : 1;
  return entries
    .map((entry) => ({ entry, size: entry.origin === 'tight' ? 0 : sizeOf(entry.testCase.instance) }))
    .sort((a, b) => a.size - b.size)
    .map(({ entry }) => entry);
}

/** Groups comparisons by run, in order of first occurrence. */
function groupByRun(records: readonly ComparisonRecord[]): ComparisonRecord[][] {
  const groups: ComparisonRecord[][] = [];
  const runsByEntry = new Map<LabeledTestCase, ComparisonRecord[][]>();
  for (const record of records) {
    const { entry, run } = record;
    const runs = runsByEntry.getOrInsert(entry, []);
    if (!runs[run]) {
      runs[run] = [];
      groups.push(runs[run]);
    }
    runs[run].push(record);
  }
  return groups;
}

function unique(flags: readonly string[]): string[] {
  return [...new Set(flags)];
}

function describeTestMethod(
  runner: TestRunner,
  claim: Claim,
  { testCase }: LabeledTestCase,
  mode: ComparisonMode,
): string {
  if (mode === 'every-run') return EVERY_RUN;
  if (mode === 'probability') return EXACT_PROBABILITY;
  const exact = runner.exact(testCase, averagedIn(claim));
  if (exact instanceof UnsupportedError) return 'sampled';
  return isConditional(claim) && exact.technique === 'enumeration'
    ? BY_HISTORY
    : `exact expectation by ${exact.technique}`;
}
