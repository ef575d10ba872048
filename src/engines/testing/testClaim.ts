/** Tests one claim on a list of test cases, by direct comparison or by sampling. */

import { UnsupportedError } from '../../common/errors.js';
import { isOutOfWork, withBudget, workLeft } from '../../common/work.js';
import { averagedIn, type Claim, isConditional, isQualitativeLimit } from '../../model/definitions/claim.js';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
  leastOf,
} from '../../model/simulation/comparisonRecords.js';
import { isNoisy } from '../../model/simulation/missingOracles.js';
import { MAX_TESTS } from '../../model/simulation/samplingSchedule.js';
import { drawPool } from '../../model/simulation/testCasePool.js';
import type { Entry, TestRunner } from '../../model/simulation/testRunner.js';
import { auditTestCase } from '../../model/simulation/validateScenario.js';
import {
  type ClaimResult,
  FLOAT_DIGITS,
  OUT_OF_WORK,
  type ScenarioTally,
  tallyFor,
  UNMET,
  type Violation,
} from './claimResult.js';
import { decide, PRECISE_DIGITS } from './confirm.js';
import { hasExactProbability } from './confirmProbability.js';
import { VISIBLE } from './earliestViolation.js';
import { runProperty } from './runProperty.js';
import { testBySampling } from './sampled.js';
import { BY_HISTORY } from './verdict.js';

export const EXACT_PROBABILITY = 'exact probability by enumeration';

const UNDECIDED_LIMIT =
  'a finite run cannot decide a limit. State a rate, such as O(1/k), or give the claim a condition such as "when k >= 1000" and a `tolerance`';

/** The result if no comparison was made. */
const UNTESTED: ClaimResult = { ...UNMET, testMethods: [], flags: [], tallies: new Map() };

/** Tests a claim with the strongest method that its quantifier allows: exact comparisons if possible, otherwise sampling. */
export function testClaim(runner: TestRunner, claim: Claim, entries: readonly Entry[]): ClaimResult {
  if (isQualitativeLimit(claim)) return { ...UNTESTED, unmet: false, reason: UNDECIDED_LIMIT };
  switch (claim.quantifier.kind) {
    case 'every-run':
    case 'limit':
      return testDirectly(runner, claim, entries, 'every-run');
    case 'in-expectation': {
      const { exact, others } = splitByExactness(
        entries,
        ({ testCase }) => !(runner.exact(testCase, averagedIn(claim)) instanceof UnsupportedError),
      );
      const direct = exact.length > 0 ? testDirectly(runner, claim, exact, 'expectation') : undefined;
      if (direct?.verdict === 'violated') return direct;
      if (isConditional(claim)) {
        // Without noise, E_k[X] is just X.
        const lacksNoise = others.length > 0 && !exact.some(({ testCase }) => isNoisy(runner.underTest, testCase));
        const isTested = direct?.testMethods.includes(BY_HISTORY) && !lacksNoise;
        return direct && isTested ? direct : { ...UNTESTED, ...direct, ...NO_HISTORY };
      }
      const sampled = sampleMeans(runner, claim, samplingOrder(others));
      if (!sampled) return direct ?? UNTESTED;
      return direct && !direct.unmet ? combineResults(direct, sampled) : sampled;
    }
    case 'with-probability':
      return testProbabilityClaim(runner, claim, entries);
    case 'almost-surely':
      return testBySampling(runner, claim, samplingOrder(entries), runner.effort.sampled) ?? UNTESTED;
  }
}

/** The means of both sides can refute a conditional claim, but cannot support it. */
const NO_HISTORY = {
  verdict: 'inconclusive',
  reason:
    'no test case with noise has so few sample paths that the conditional expectation can be computed for each history',
} as const;

/** Finds the test cases that need no sampling. Half of the work is kept for comparing and sampling. */
function splitByExactness(entries: readonly Entry[], isExact: (entry: Entry) => boolean) {
  const exact: Entry[] = [];
  const others: Entry[] = [];
  withBudget(workLeft() / 2, () => {
    for (const entry of entries) {
      if (exact.length + others.length > 0 && isOutOfWork()) break;
      (isExact(entry) ? exact : others).push(entry);
    }
  });
  return { exact, others };
}

function testProbabilityClaim(runner: TestRunner, claim: Claim, entries: readonly Entry[]): ClaimResult {
  const { exact } = splitByExactness(entries, ({ testCase }) => hasExactProbability(runner, claim, testCase));
  const direct = exact.length > 0 ? testDirectly(runner, claim, exact, 'probability') : UNTESTED;
  if (direct.verdict === 'violated') return direct;
  // Sampling repeats only a few runs in high precision, so it may confirm an excess that the enumeration could not.
  const others = direct.verdict === 'holds' ? entries.filter((entry) => !exact.includes(entry)) : entries;
  const sampled = testBySampling(runner, claim, samplingOrder(others), runner.effort.sampled);
  if (!sampled) return direct;
  if (direct.unmet) return sampled;
  if (direct.verdict === 'inconclusive') return sampled.verdict === 'violated' ? sampled : direct;
  return combineResults(direct, sampled);
}

/**
 * Tests a claim about an expectation by sampling. A minimum over k of expectations needs two tests: it is within its
 * bound if the mean at one iteration is, and exceeds its bound if the mean of the minimum does. In between, the samples
 * decide nothing.
 */
function sampleMeans(runner: TestRunner, claim: Claim, entries: readonly Entry[]): ClaimResult | undefined {
  const test = (variant: Claim) => testBySampling(runner, variant, entries, runner.effort.sampled);
  const least = leastOf(claim);
  const ofMinimum = test(claim);
  if (!least || ofMinimum?.verdict === 'violated') return ofMinimum;
  const atOneStep = test({ ...claim, quantifier: { kind: 'in-expectation', least: { ...least, isSampled: true } } });
  if (atOneStep?.verdict !== 'violated') return atOneStep;
  const reason = 'the least estimated mean exceeds the bound, but the mean of the minimum does not';
  return { ...atOneStep, verdict: 'inconclusive', reason, violation: undefined };
}

/** Returns `first`, or the result on new random test cases if none of the earlier ones met the condition of the claim. */
export function retryUntilApplicable(runner: TestRunner, claim: Claim, first: ClaimResult): ClaimResult {
  const { underTest, seed, effort } = runner;
  let result = first;
  for (let round = 1; result.unmet && round < MAX_TESTS.randomTests && !isOutOfWork(); round++)
    result = testClaim(runner, claim, drawPool(underTest, seed, effort, round));
  return result;
}

/**
 * Sorts test cases greedily by the number of values in their data that no earlier one has. Only the first few are sampled,
 * and if a size can be 1, 5 or 50, they should cover all three.
 */
function sortByNovelty(entries: readonly Entry[]): Entry[] {
  const remaining = entries.map((entry) => ({
    entry,
    values: Object.entries(entry.testCase.instance.own ?? {}).map((field) => JSON.stringify(field)),
  }));
  const seenValues = new Set<string>();
  return entries.map(() => {
    const newValueCounts = remaining.map(({ values }) => values.filter((value) => !seenValues.has(value)).length);
    const [next] = remaining.splice(newValueCounts.indexOf(Math.max(...newValueCounts)), 1);
    for (const value of next.values) seenValues.add(value);
    return next.entry;
  });
}

/** Orders test cases for sampling: the theorem's examples first, then the generated ones, round-robin over the scenarios. */
function samplingOrder(entries: readonly Entry[]): Entry[] {
  const examples = entries.filter(({ origin }) => ['tight', 'case', 'extremal'].includes(origin));
  const counts = new Map<string, number>();
  const generated = sortByNovelty(entries.filter(({ origin }) => origin === 'drawn')).map((entry) => {
    const round = counts.get(entry.scenario) ?? 0;
    counts.set(entry.scenario, round + 1);
    return { entry, round };
  });
  generated.sort((a, b) => a.round - b.round);
  return [...examples, ...generated.map(({ entry }) => entry)];
}

function combineResults(direct: ClaimResult, sampled: ClaimResult): ClaimResult {
  const verdict =
    sampled.verdict === 'violated' ? 'violated' : sampled.verdict === 'holds' ? direct.verdict : 'inconclusive';
  return {
    verdict,
    testMethods: [...direct.testMethods, ...sampled.testMethods],
    best: direct.best,
    violation: sampled.violation,
    flags: [...new Set([...direct.flags, ...sampled.flags])],
    reason: sampled.reason ?? direct.reason,
    unmet: sampled.unmet,
    tallies: mergeTallies(direct.tallies, sampled.tallies),
    sampled: sampled.sampled,
  };
}

function mergeTallies(exact: ClaimResult['tallies'], sampled: ClaimResult['tallies']): Map<string, ScenarioTally> {
  const all = new Map([...exact].map(([name, tally]) => [name, { ...tally }]));
  for (const [name, tally] of sampled) {
    const old = all.get(name) ?? { instances: 0, runs: 0, comparisons: 0, maxRatio: 0 };
    all.set(name, {
      instances: old.instances + tally.instances,
      runs: old.runs + tally.runs,
      comparisons: old.comparisons + tally.comparisons,
      maxRatio: Math.max(old.maxRatio, tally.maxRatio),
    });
  }
  return all;
}

/** Compares both sides without sampling, and repeats near ties and violations in high precision. */
function testDirectly(runner: TestRunner, claim: Claim, entries: readonly Entry[], mode: ComparisonMode): ClaimResult {
  const tallies = new Map<string, ScenarioTally>();
  const testMethods = new Set<string>();
  const suspected: ComparisonRecord[] = [];
  const close: ComparisonRecord[] = [];
  let best: ComparisonRecord | undefined;
  let skipped: ComparisonRecord | undefined;
  let comparisons = 0;
  const tallyRecord = (record: ComparisonRecord, tally: ScenarioTally): void => {
    const { outcome, ratio } = record.comparison;
    if (outcome === 'skipped') {
      skipped = record;
      return;
    }
    if (outcome === 'undefined') {
      suspected.push(record);
      return;
    }
    // An infinite bound can't fail.
    if (Number.isFinite(record.comparison.right)) comparisons++;
    tally.comparisons++;
    if (outcome === 'violated') suspected.push(record);
    else if (record.at.k !== 0) tally.maxRatio = Math.max(tally.maxRatio, ratio);
    if (outcome === 'close') close.push(record);
    // At k = 0 many bounds are attained by definition, which is no evidence of tightness.
    if (outcome !== 'violated' && record.at.k !== 0 && !(ratio <= (best?.comparison.ratio ?? -1))) best = record;
  };
  const record = (entry: Entry): void => {
    const runs = mode === 'every-run' && runner.isRandom(entry.testCase) ? runner.effort.runs : 1;
    testMethods.add(describeTestMethod(runner, claim, entry, mode));
    const tally = tallyFor(tallies, entry);
    tally.instances++;
    for (let run = 0; run < runs; run++) {
      tally.runs++;
      for (const record of comparisonRecords(runner, claim, entry, { run, mode })) tallyRecord(record, tally);
    }
  };
  const entryOf = new Map(smallestFirst(entries).map((entry) => [entry.testCase, entry]));
  let falsified: Violation | undefined;
  let confirmations = runner.effort.precise;
  // The property fails on a clear violation. Marginal ones are decided afterwards, the largest first.
  runProperty(runner.underTest, [...entryOf.keys()], (testCase) => {
    if (comparisons > 0 && isOutOfWork()) return true;
    const earlierCount = suspected.length;
    record(entryOf.get(testCase)!);
    const first = suspected.slice(earlierCount).find(({ comparison }) => comparison.ratio >= VISIBLE);
    if (!first || confirmations-- <= 0) return true;
    const decision = decide(runner, claim, [first], mode);
    if (decision.outcome === 'violated' && decision.violation.digits > FLOAT_DIGITS) falsified = decision.violation;
    return falsified === undefined;
  });
  const result = { testMethods: [...testMethods], best, tallies };
  if (falsified) return { ...result, verdict: 'violated', violation: falsified, flags: [] };
  const flags: string[] = [];
  const decided = decideSuspects(runner, claim, suspected, mode);
  const { violation, roundingErrors } = decided;
  let { inconclusiveReason } = decided;
  if (violation) return { ...result, verdict: 'violated', violation, flags };
  if (roundingErrors > 0)
    flags.push(`${roundingErrors} float64 excesses were rounding, decided with ${PRECISE_DIGITS} digits`);

  const borderline = [...close.sort(byRatio).slice(0, runner.effort.precise), ...(skipped ? [skipped] : [])];
  for (const record of borderline) {
    if (comparisons > 0 && isOutOfWork()) break;
    const decision = decide(runner, claim, [record], mode);
    if (decision.outcome === 'violated')
      return { ...result, verdict: 'violated', violation: decision.violation, flags };
    if (decision.outcome !== 'unknown') continue;
    flags.push(decision.reason);
    if (comparisons === 0) inconclusiveReason ??= decision.reason;
  }
  // An invalid scenario may have caused the NaN.
  const notANumber = inconclusiveReason && suspected.find(({ comparison }) => comparison.outcome === 'undefined');
  if (notANumber && notANumber.entry.origin !== 'case') auditTestCase(runner.underTest, notANumber.entry.testCase);
  if (inconclusiveReason)
    return { ...result, verdict: 'inconclusive', flags: unique(flags), reason: inconclusiveReason };
  if (comparisons + roundingErrors === 0 && borderline.length === 0) return { ...result, flags, ...UNMET };
  return { ...result, verdict: 'holds', flags: unique(flags) };
}

/** What high precision says about the comparisons that failed in float64. */
interface DecidedSuspects {
  readonly violation?: Violation;
  readonly inconclusiveReason?: string;
  /** The number of failures that were only rounding errors. */
  readonly roundingErrors: number;
}

/** Repeats failed comparisons in high precision, the largest excess first. It sorts `suspected` in place. */
function decideSuspects(
  runner: TestRunner,
  claim: Claim,
  suspected: ComparisonRecord[],
  mode: ComparisonMode,
): DecidedSuspects {
  const { suspects: limit, precise } = runner.effort;
  let inconclusiveReason: string | undefined;
  let violation: Violation | undefined;
  let roundingErrors = 0;
  let notFinite = 0;
  const runs = groupByRun(suspected.sort(byRatio));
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
    else inconclusiveReason ??= decision.reason;
  }
  if (runs.length > limit && !inconclusiveReason)
    inconclusiveReason = `${runs.length} runs exceed the bound in float64, and the ${limit} that do most by rounding only; a higher --level looks at more of them`;
  return { violation, inconclusiveReason, roundingErrors };
}

const byRatio = (a: ComparisonRecord, b: ComparisonRecord): number => b.comparison.ratio - a.comparison.ratio || 0;

/** Puts the theorem's examples first, and then sorts by the size of the instance, so that the first failure is easy to read. */
function smallestFirst(entries: readonly Entry[]): Entry[] {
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
  const runsByEntry = new Map<Entry, ComparisonRecord[][]>();
  for (const record of records) {
    const { entry, run } = record;
    const runs = runsByEntry.get(entry) ?? [];
    runsByEntry.set(entry, runs);
    if (!runs[run]) groups.push((runs[run] = []));
    runs[run].push(record);
  }
  return groups;
}

function unique(flags: readonly string[]): string[] {
  return [...new Set(flags)];
}

function describeTestMethod(runner: TestRunner, claim: Claim, { testCase }: Entry, mode: ComparisonMode): string {
  if (mode === 'every-run') return 'every run';
  if (mode === 'probability') return EXACT_PROBABILITY;
  const exact = runner.exact(testCase, averagedIn(claim));
  if (exact instanceof UnsupportedError) return 'sampled';
  return isConditional(claim) && exact.technique === 'enumeration'
    ? BY_HISTORY
    : `exact expectation by ${exact.technique}`;
}
