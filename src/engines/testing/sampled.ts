/**
 * Tests claims about expectations and probabilities by sampling runs, with anytime-valid sequential tests.
 *
 * A cell collects the values of one comparison, usually at one iteration of one test case, over many runs. A claim is
 * violated if the e-value against it is large (`statistics/betting.ts`). It holds if every confidence limit is within
 * the resolution `rho` of its bound, relative to that bound. The number of runs is limited by three increasing budgets
 * of the effort level: `cap`, `reserve` and `utmost`, and by the budget of work.
 */

import { DefinitionError } from '../../common/errors.js';
import { abortingAfter, noteCutShort, workLeft } from '../../common/work.js';
import { literal } from '../../language/ir/build.js';
import { compile, freeSymbols } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { type Claim, everyRun, hasSamplingBound, needsExactMeans } from '../../model/definitions/claim.js';
import { generalizationGap } from '../../model/library/measures/generalization.js';
import { type Comparison, comparer, rowScope, rowScopes } from '../../model/simulation/compare.js';
import {
  type ComparisonRecord,
  comparisonRecords,
  dependsOnRun,
  type leastOf,
  randomPartError,
  rowIndices,
} from '../../model/simulation/comparisonRecords.js';
import type { Ensemble } from '../../model/simulation/ensemble.js';
import {
  buildSetup,
  floatField,
  measuredSymbols,
  roughField,
  type TestCase,
} from '../../model/simulation/prepareTestCase.js';
import {
  ALPHA_CONFIRM,
  looks,
  MARGIN_EQUALITY,
  TESTS_PER_CLAIM,
  Z_LIMIT,
} from '../../model/simulation/samplingSchedule.js';
import { type Entry, TestRunner } from '../../model/simulation/testRunner.js';
import { MEAN_ROUNDINGS } from '../../model/simulation/tolerances.js';
import { normalCdf } from '../../numerics/normal.js';
import { hash } from '../../numerics/random.js';
import { moments } from '../../numerics/sampleMoments.js';
import { confirmationLimit } from './budget.js';
import {
  type ClaimResult,
  FLOAT_DIGITS,
  OUT_OF_WORK,
  type ScenarioTally,
  tallyFor,
  type Violation,
} from './claimResult.js';
import { PRECISE_DIGITS, repeatRandomRun } from './confirm.js';
import { testHypotheses } from './hypothesisGate.js';
import { instanceScale } from './instanceScale.js';
import { isSimilarExcess, perturbedRunners } from './jitter.js';
import { evaluateSamplingBound, hasKnownSign, type MeanQuantifier, rangeRounder } from './sampledRange.js';
import { rangeOf, type SamplingBound } from './statistics/claim.js';
import { Tally } from './statistics/indicators.js';
import { SampledMean } from './statistics/sampledMean.js';
import { monitor, type TestOutcome, testExpectation, testProbability } from './statistics/sequentialTest.js';

/** A violation must be reproduced on new seeds within this multiple of its sample size. */
const CONFIRM_FACTOR = 4;

/**
 * The rounding error relative to the largest value of a run: `precise` for exact problems, and `rough` for those that
 * are known in float64 only.
 */
const ROUNDING = { precise: 1e-13, rough: 1e-6 } as const;
/** For a test case that the search has selected, the resolution is multiplied by this factor. */
const FINER = 0.2;
/** A mean that exceeds its bound by this many standard errors gets more runs. */
const SUSPICIOUS = 2;
/** A mean that exceeds its bound by this many standard errors makes the claim inconclusive. */
const INCONCLUSIVE_FROM = 4;

/** The sample of one row of one test case. */
interface Cell {
  readonly entry: Entry;
  readonly index: number;
  readonly at: Record<string, number>;
  readonly bound: number;
  readonly estimate: SampledMean | Tally;
  /** The number of runs so far. */
  runCount: number;
  /** Adds the value of a run to the sample. */
  addRun(run: number): void;
  /** Runs that count against the claim; the first few are repeated with more digits. */
  readonly adverse: number[];
  /** Whether a side was NaN in some run. Such a run is no evidence against the claim, and keeps it from holding. */
  hasNaN?: boolean;
}

/**
 * Samples runs until the claim is decided, or the cap is reached.
 *
 * @param candidates - The test cases in order of preference. Those to which the claim does not apply are skipped.
 * @param most - The number of generated test cases to sample. The theorem's own examples are all sampled.
 * @param fine - Whether to resolve the mean more finely than usual.
 * @returns undefined if the claim applies to no candidate.
 */
export function testBySampling(
  runner: TestRunner,
  claim: Claim,
  candidates: readonly Entry[],
  most: number,
  fine = false,
): ClaimResult | undefined {
  const tallies = new Map<string, ScenarioTally>();
  const { quantifier } = claim;
  const entries: Entry[] = [];
  const cells: Cell[] = [];
  for (const entry of candidates) {
    if (entries.length >= most && entry.origin === 'drawn') break;
    const found = cellsOf(runner, claim, entry);
    if (found.length === 0) continue;
    entries.push(entry);
    cells.push(...found);
    tallyFor(tallies, entry).instances++;
  }
  if (cells.length === 0) return undefined;
  const testMethods = [`sampled ${quantifier.kind === 'in-expectation' ? 'mean' : 'probability'}`];
  const { resolution } = runner.effort;
  const alpha = runner.effort.alpha / TESTS_PER_CLAIM;
  const isMean = quantifier.kind === 'in-expectation';
  const demanded = isMean ? resolution.expectation : resolution.probability;
  const estimates = cells.map((cell) => cell.estimate);
  const runTest = (rho: number): TestOutcome =>
    isMean
      ? testExpectation(estimates as SampledMean[], { rho, alpha })
      : testProbability(estimates as Tally[], { rho, alpha });
  const rho = fine ? FINER * demanded : demanded;
  let outcome = sampleUntilDecided(runner, cells, rho, runTest);
  if (!outcome) return { verdict: 'inconclusive', reason: OUT_OF_WORK, testMethods, flags: [], tallies: new Map() };
  if (fine && outcome.verdict === 'inconclusive') outcome = runTest(demanded);
  const whyUndecided = outcome.verdict === 'violated' ? undefined : describeExcess(estimates);
  if (whyUndecided) outcome = { ...outcome, verdict: 'inconclusive', reason: whyUndecided };
  const { verdict, logE, reason, flags, runsNeeded, cell } = outcome;
  const intervals = cells.map(({ entry, estimate, at }) => {
    const { runs, ...assessed } = estimate.assess(resolution.expectation);
    const [mean, lower, upper] = [assessed.mean, assessed.lower, assessed.upper].map((ratio) =>
      estimate instanceof SampledMean ? estimate.overBound(ratio) : ratio,
    );
    const tally = tallyFor(tallies, entry);
    tally.runs = runs;
    tally.comparisons += runs;
    if (mean <= 1) tally.maxRatio = Math.max(tally.maxRatio, mean);
    return { scenario: entry.scenario, runs, mean, lower, upper, at };
  });
  const runCount = entries.map((entry) => Math.max(...cells.map((cell) => (cell.entry === entry ? cell.runCount : 0))));
  const sampled = { logE, runs: runCount.reduce((sum, runs) => sum + runs, 0), intervals };
  const suffix = runsNeeded === undefined ? '' : `; about ${Math.ceil(runsNeeded)} runs would settle it`;
  const result = { testMethods, flags: [...flags], tallies, sampled, isOff: whyUndecided !== undefined };
  if (verdict === 'violated') return { ...result, ...confirmViolation(runner, claim, cells[cell]) };
  const withNaN = cells.find(({ hasNaN }) => hasNaN);
  if (withNaN) {
    const reason = `the claim is NaN in some runs on ${withNaN.entry.scenario}, which is not a counterexample`;
    return { ...result, verdict: 'inconclusive', reason, isOff: true };
  }
  if (verdict === 'holds') return { ...result, verdict };
  return { ...result, verdict, reason: `${reason}${suffix}`, unmet: outcome.still };
}

/**
 * Doubles the number of runs until the test decides at the resolution `rho`, or the budget of runs or of work is spent.
 * Returns undefined if the work does not suffice for the first sample.
 */
function sampleUntilDecided(
  runner: TestRunner,
  cells: readonly Cell[],
  rho: number,
  runTest: (rho: number) => TestOutcome,
): TestOutcome | undefined {
  const { cap, reserve, utmost } = runner.effort;
  const estimates = cells.map((cell) => cell.estimate);
  // A sample mean above its bound may be a random fluctuation, which more runs will show.
  const isSuspicious = (estimate: SampledMean | Tally): boolean => errorsBeyond(estimate) > SUSPICIOUS;
  let outcome: TestOutcome | undefined;
  for (const runs of looks(utmost)) {
    if (runs > reserve && !(outcome!.runsNeeded! <= utmost)) break;
    if (runs > cap && outcome!.runsNeeded === undefined && !estimates.some(isSuspicious)) break;
    // Only undecided cells get more runs, also beyond `cap`: rare events and heavy tails need them.
    const isOpen = ({ estimate, hasNaN }: Cell): boolean => {
      if (hasNaN) return false;
      const { reason, still } = estimate.assess(rho);
      return (
        (reason !== undefined && !(still && (runs > reserve || estimate instanceof Tally))) || isSuspicious(estimate)
      );
    };
    const open = outcome ? cells.filter(isOpen) : cells;
    // A sample that is one doubling short of its planned size may exceed its share, as a confirmation may.
    const extra = runs === cap && outcome?.verdict === 'inconclusive' ? confirmationLimit(runner.effort, true) : 0;
    // The runs of an unfinished doubling are not used, so the test still decides only at its fixed sample sizes.
    const isSampled = abortingAfter(workLeft() + extra, () => {
      for (const { entry } of open) runner.ensemble(entry.testCase).ensure(runs);
    });
    if (!isSampled) {
      noteCutShort();
      break;
    }
    for (const cell of open) sampleUpTo(runs, runner, cell);
    outcome = runTest(rho);
    if (outcome.verdict === 'violated') break;
    if (outcome.verdict === 'holds' && !estimates.some(isSuspicious)) break;
  }
  return outcome;
}

/** Returns the number of standard errors by which a mean or a frequency violates its bound. */
function errorsBeyond(estimate: SampledMean | Tally): number {
  if (estimate instanceof SampledMean && 'variance' in estimate.claim.samplingBound)
    return sampleErrorsBeyond(estimate);
  const { mean, lower, upper } = estimate.assess(0);
  const is = estimate instanceof SampledMean ? estimate.claim.is : '<=';
  if (is === '=') return 0;
  const [excess, width] = is === '>=' ? [1 - mean, upper - mean] : [mean - 1, mean - lower];
  // A deterministic value has the standard error 0, so a rounding error would look significant.
  return excess > ROUNDING.precise ? (Z_LIMIT * excess) / width : 0;
}

/** The same with the variance of the sample. The confidence limits use the declared one, which may hide any excess. */
function sampleErrorsBeyond({ values, claim: { is, bound, margin, floor } }: SampledMean): number {
  const { n, mean, sd } = moments(values);
  const deviation = { '<=': mean - bound, '>=': bound - mean, '=': Math.abs(mean - bound) }[is];
  const excess = deviation - floor - margin * Math.max(Math.abs(bound), sd);
  return excess > 0 ? (excess * Math.sqrt(n)) / sd : 0;
}

/** Describes a mean that exceeds its bound by many standard errors, but not significantly. */
function describeExcess(all: readonly (SampledMean | Tally)[]): string | undefined {
  const farthest = all.reduce((a, b) => (errorsBeyond(b) > errorsBeyond(a) ? b : a));
  if (!(errorsBeyond(farthest) > INCONCLUSIVE_FROM)) return undefined;
  const { mean, runs } = farthest.assess(0);
  if (farthest instanceof SampledMean && 'variance' in farthest.claim.samplingBound)
    return `the estimate violates the bound in ${runs} runs, but the sampling bound allows rare values that offset it`;
  const percent = Number((100 * Math.abs(mean - 1)).toPrecision(2));
  return `the estimate exceeds the bound by ${percent} % in ${runs} runs, which is not statistically significant`;
}

/** Estimates mean/bound or frequency/bound at each iteration from a few runs, and subtracts some standard errors. */
export function estimateRatios(
  runner: TestRunner,
  claim: Claim,
  entry: Entry,
  runs: number,
  errors = 1,
): readonly { readonly ratio: number; readonly at: Readonly<Record<string, number>> }[] {
  return cellsOf(runner, claim, entry).flatMap((cell) => {
    sampleUpTo(runs, runner, cell);
    const { mean, lower } = cell.estimate.assess(0);
    // One large value makes the standard error exceed the mean. Markov's inequality still gives a lower limit with the
    // same confidence. Without it the search would avoid rare, large excesses.
    const markovLimit = mean * normalCdf(-errors);
    const ratio = Math.max(mean - (errors * Math.max(0, mean - lower)) / Z_LIMIT, Math.min(mean, markovLimit));
    return Number.isNaN(ratio) ? [] : [{ ratio, at: cell.at }];
  });
}

function sampleUpTo(runs: number, runner: TestRunner, cell: Cell): void {
  runner.ensemble(cell.entry.testCase).ensure(runs);
  while (cell.runCount < runs) cell.addRun(cell.runCount++);
}

/**
 * Confirms a statistically significant violation, by ruling out defects of the random number generator and rounding.
 */
function confirmViolation(
  runner: TestRunner,
  claim: Claim,
  cell: Cell,
): Pick<ClaimResult, 'verdict' | 'reason' | 'violation' | 'isOff'> {
  const repeated = repeatedOnNewSeeds(runner, claim, cell);
  if (!repeated)
    return {
      verdict: 'inconclusive',
      reason: 'new seeds do not confirm the violation; check the random number generator',
    };
  if (isRoundingError(runner, claim, cell)) return { verdict: 'holds' };
  if (claim.expected === 'holds' && reliesOnUnknownSign(runner, claim, cell.entry))
    return { verdict: 'inconclusive', reason: UNKNOWN_SIGN, isOff: true };
  // As for mutants, float64 is enough for a claim that is expected to fail.
  const { isConfirmed, isPrecise } =
    claim.expected === 'holds' ? repeatAdverseRuns(runner, claim, cell) : { isConfirmed: true, isPrecise: false };
  if (!isConfirmed)
    return {
      verdict: 'inconclusive',
      reason: 'the runs that exceed the bound in float64 satisfy it in higher precision',
    };
  const precision = isPrecise && ({ digits: PRECISE_DIGITS, arithmetic: 'stochastic' } as const);
  const violation = { ...violatingCell(repeated), ...precision };
  if (testHypotheses(runner, violation.record))
    return { verdict: 'inconclusive', reason: 'the bound is exceeded on a test case that may violate a hypothesis' };
  return { verdict: 'violated', violation };
}

const UNKNOWN_SIGN =
  'the sample mean exceeds the bound, but rare negative values could offset it; ' +
  "if there are none, add samplingBound: '0 <= X <= ∞', where X is the quantity";

/** Without a sampling bound, evidence that a mean is too large is valid only for a nonnegative quantity. */
function reliesOnUnknownSign(runner: TestRunner, claim: Claim, entry: Entry): boolean {
  return claim.quantifier.kind === 'in-expectation' && !hasSamplingBound(claim) && !hasKnownSign(runner, claim, entry);
}

/**
 * Samples a suspicious cell again on new seeds, and returns the new cell if it refutes the claim too. Its mean is the
 * one to report, since the first sample was selected and stopped for being extreme.
 */
function repeatedOnNewSeeds(runner: TestRunner, claim: Claim, { entry, index, runCount }: Cell): Cell | undefined {
  const other = new TestRunner(runner.underTest, hash(runner.seed, 'confirm'), runner.effort);
  const cell = cellsOf(other, claim, entry).find((cell) => cell.index === index);
  if (!cell) return undefined;
  for (const runs of looks(CONFIRM_FACTOR * runCount)) {
    sampleUpTo(runs, other, cell);
    if (monitor([cell.estimate]).logE < -Math.log(ALPHA_CONFIRM)) continue;
    sampleUpTo(runCount, other, cell);
    return cell;
  }
  return undefined;
}

/** The number of runs against the claim that are repeated with more digits. The majority decides. */
const REPEATED = 3;

/** Tests whether single runs that count against the claim do so with more digits too, and whether those were available. */
function repeatAdverseRuns(
  runner: TestRunner,
  claim: Claim,
  { entry, index, at, adverse }: Cell,
): { readonly isConfirmed: boolean; readonly isPrecise: boolean } {
  const isMean = claim.quantifier.kind === 'in-expectation';
  const single: Claim = {
    ...claim,
    quantifier: everyRun,
    nonNegative: false,
    tolerance: isMean ? undefined : claim.tolerance,
  };
  // Rows without an iteration k are matched by their position. A claim about whole runs accepts any row.
  const isSameRow = (record: ComparisonRecord): boolean =>
    at.k === undefined ? record.index === index : JSON.stringify(record.at) === JSON.stringify(at);
  let balance = 0;
  let isPrecise = adverse.length > 0;
  for (const run of adverse) {
    const records = comparisonRecords(runner, single, entry, { run, mode: 'every-run' }).filter(
      (record) => record.comparison.outcome !== 'holds' && (isSimultaneous(claim) || isSameRow(record)),
    );
    const repeated = records.length > 0 ? repeatRandomRun(runner, single, records) : undefined;
    balance += repeated?.fails ? 1 : -1;
    if (repeated?.isPrecise === false) isPrecise = false;
    if (Math.abs(balance) > REPEATED / 2) break;
  }
  // If no single run counts against the claim, the evidence is against a declared variance or second moment, and
  // stands.
  return { isConfirmed: balance >= 0, isPrecise };
}

const isSimultaneous = ({ quantifier }: Claim): boolean =>
  quantifier.kind === 'almost-surely' || (quantifier.kind === 'with-probability' && quantifier.simultaneous === true);

function noteAdverse({ adverse }: Cell, run: number): void {
  if (adverse.length < REPEATED) adverse.push(run);
}

/** The number of runs that are repeated with a perturbed initial point. */
const PERTURBED_RUNS = 64;

/** Tests whether the excess of a mean changes completely when the initial point moves by a few rounding errors. */
function isRoundingError(runner: TestRunner, claim: Claim, { entry, index, runCount }: Cell): boolean {
  if (claim.quantifier.kind !== 'in-expectation') return false;
  const excessIn = (testRunner: TestRunner): number => {
    const cell = cellsOf(testRunner, claim, entry).find((other) => other.index === index);
    if (!cell) return 0;
    sampleUpTo(Math.min(runCount, PERTURBED_RUNS), testRunner, cell);
    return Math.abs(cell.estimate.assess(0).mean - 1) * Math.abs(cell.bound);
  };
  const excess = excessIn(runner);
  return !perturbedRunners(runner).every((perturbed) => isSimilarExcess(excess, excessIn(perturbed)));
}

function violatingCell({ entry, index, at, estimate, bound }: Cell): Violation {
  // The assessed mean is scaled so that the bound is 1. For a signed quantity its unit is the declared standard
  // deviation.
  const { mean } = estimate.assess(0);
  const isMean = estimate instanceof SampledMean;
  const sampleMean = isMean ? meanOf(estimate.values) : mean * estimate.delta;
  const comparison = {
    // As in every comparison, a ratio above 1 is a violation.
    ratio: mean >= 1 ? mean : mean >= 0 ? 1 / mean : 1 - mean,
    outcome: 'violated' as const,
    excess: floatField.of(sampleMean - bound),
    left: sampleMean,
    right: bound,
    leftText: '',
    rightText: '',
  };
  const overflows = isMean && !estimate.values.every(Number.isFinite);
  return {
    mode: 'sampled',
    record: { comparison, entry, run: 0, index, at },
    measured: `${isMean ? 'mean' : 'frequency'} ${overflows ? 'beyond ' : ''}${sampleMean.toPrecision(6)}`,
    bound: String(bound),
    digits: FLOAT_DIGITS,
  };
}

/** A value that has overflowed counts as the largest float64. */
const meanOf = (values: Float64Array): number =>
  values.reduce((sum, x) => sum + Math.max(-Number.MAX_VALUE, Math.min(x, Number.MAX_VALUE)) / values.length, 0);

function cellsOf(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  return claim.quantifier.kind === 'in-expectation'
    ? meanCells(runner, claim, entry)
    : eventCells(runner, claim, entry);
}

/** A bound counts as deterministic if it is the same in this many runs. */
const COMPARED = 16;

/**
 * A generalization gap without a declared range is cut off at minus the size of its upper bound. Raising the lowest values
 * can only count against that bound, and an excess stays inconclusive.
 */
function cutOffOf(claim: Claim, size: number): number {
  const isGap = claim.is === '<=' && freeSymbols(claim.left).includes(generalizationGap.symbol);
  return isGap && !hasSamplingBound(claim) ? -size : -Infinity;
}

const boundAbove = (lowest: number): SamplingBound | undefined =>
  lowest > -Infinity ? { range: [lowest, Infinity] } : undefined;

/** Cells for E[left] against right, one for each compared row. */
function meanCells(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  const where = `theorem ${runner.underTest.id}`;
  const A = floatField;
  const ensemble = runner.ensemble(entry.testCase);
  const test = comparer(claim, A, where, { measured: measuredSymbols(runner.underTest) });
  const { scope } = ensemble;
  const scopeOf = rowScopes(scope, A);
  const negligible = roundingOf(runner, entry.testCase) * instanceScale(runner.underTest, claim, entry.testCase);
  const quantifier = claim.quantifier as MeanQuantifier;
  const declaredScale = claim.scale ?? literal(0);
  const margin = claim.is === '=' ? (claim.tolerance ?? MARGIN_EQUALITY) : 0;
  const isNonNegative = quantifier.secondMoment !== undefined && hasKnownSign(runner, claim, entry);
  if (claim.is === '<=>')
    throw new DefinitionError({
      where,
      problem: `a claim about an expectation cannot use ${claim.is}`,
      advice: 'Use <=, >= or =.',
    });
  return ensemble.rows(0).flatMap((measurements, index) => {
    const all = rowScope(scope, measurements, A);
    if (!test.applies(all)) return [];
    ensemble.ensure(2);
    const other = rowScope(scope, ensemble.rows(1)[index] ?? {}, A);
    const bound = A.toNumber(test.right(all));
    if (isOutsideDomain(claim, bound, scope, all)) return [];
    const differs = (of: (scope: typeof all) => unknown): boolean => {
      ensemble.ensure(COMPARED);
      const runs = Array.from({ length: COMPARED }, (_, run) => rowScope(scope, ensemble.rows(run)[index] ?? {}, A));
      return runs.some((run) => !Object.is(of(run), of(all)));
    };
    if (claim.when && dependsOnRun(claim.when, measurements) && differs(test.applies))
      throw randomPartError(
        'a condition',
        claim.when,
        'An expectation is taken over all runs. Move the condition inside E[...].',
      );
    if (needsExactMeans(claim) && runner.isRandom(entry.testCase)) return [];
    if (dependsOnRun(claim.right, measurements) && differs(test.right))
      throw randomPartError(
        'a right side',
        claim.right,
        'Write E[...] around it, or move it to the left and declare its range.',
      );
    const value = (formula: Expr): number => A.toNumber(compile(formula, A)(all));
    const sides = [bound, ...[all, other].map((scope) => A.toNumber(test.left(scope)))].map(Math.abs);
    const largest = Math.max(
      0,
      ...ensemble.rows(0).map((row) => sizeOf(A.toNumber(test.left(rowScope(scope, row, A))))),
    );
    const scale = Math.abs(value(declaredScale));
    const floor = Math.max(
      ROUNDING.precise * Math.max(sides[0], sizeOf(sides[1])),
      roundingOf(runner, entry.testCase) * Math.max(largest, scale),
      MEAN_ROUNDINGS * test.floor(ensemble.roundingErrors[index] ?? {}),
    );
    // Skip a row in which both sides are only rounding errors. Exact zeros are compared.
    const isRounding = sides.every((side) => side <= floor) && sides.some((side) => side > 0);
    const lowest = cutOffOf(claim, Math.max(Math.abs(bound), floor));
    const samplingBound = boundAbove(lowest) ?? evaluateSamplingBound(quantifier, value, { isNonNegative, floor });
    if ((largest > floor && isRounding) || hasOverflowed(claim, bound, samplingBound)) return [];
    const is = claim.is as '<=' | '>=' | '=';
    const tolerance = Math.max(floor, negligible);
    const estimate = new SampledMean({ is, bound, margin, floor: is === '=' ? tolerance : floor, samplingBound });
    const valueIn = quantifier.least?.isSampled
      ? termAtLeastMean(ensemble, quantifier.least, index)
      : (run: number): number => A.toNumber(test.left(scopeOf(ensemble.rows(run)[index])));
    const add = observationAdder(estimate, { is: claim.is, bound, samplingBound, floor, negligible });
    const intoRange = rangeRounder(runner, claim, { entry, index }, { ...estimate.claim, floor: tolerance });
    const addRun = (run: number): void => add(cell, run, intoRange(Math.max(lowest, valueIn(run)), run));
    const cell: Cell = {
      entry,
      index,
      at: rowIndices(measurements, A),
      bound,
      estimate,
      runCount: 0,
      addRun,
      adverse: [],
    };
    return [cell];
  });
}

/**
 * Nothing is claimed if a constant is infinite, or if the bound is 0/0. For example, D^2/eta is 0/0 with eta = D/G if the
 * run starts at the minimizer.
 */
function isOutsideDomain(
  claim: Claim,
  bound: number,
  constants: ReturnType<typeof rowScope>,
  all: ReturnType<typeof rowScope>,
): boolean {
  const { toNumber } = floatField;
  if (!Number.isFinite(bound) && Object.values(constants).some((value) => !Number.isFinite(toNumber(value))))
    return true;
  return Number.isNaN(bound) && freeSymbols(claim.right).some((name) => toNumber(all[name]) === 0);
}

/** Tests for a bound that cannot fail, or a declared variance that says nothing, as at extreme values of the parameters. */
function hasOverflowed({ is }: Claim, bound: number, samplingBound: SamplingBound): boolean {
  const isTrivial = is !== '=' && bound === (is === '<=' ? Infinity : -Infinity);
  return isTrivial || ('variance' in samplingBound && samplingBound.variance === Infinity);
}

/** One comparison of a mean with its bound. `floor` and `negligible` are estimates of the rounding error of a run. */
interface MeanComparison {
  readonly is: Claim['is'];
  readonly bound: number;
  readonly samplingBound: SamplingBound;
  readonly floor: number;
  readonly negligible: number;
}

/** Returns a function that adds the value of one run to a sampled mean. */
function observationAdder(estimate: SampledMean, { is, bound, samplingBound, floor, negligible }: MeanComparison) {
  const [least, most] = rangeOf(samplingBound);
  const favorable = is === '=' ? Number.NaN : is === '<=' ? least : most;
  return (cell: Cell, run: number, value: number): void => {
    if (Number.isNaN(value)) {
      cell.hasNaN = true;
      // The value most favorable to the claim keeps the test valid; without one, the cell takes no more runs.
      if (Number.isFinite(favorable)) estimate.add(favorable);
      return;
    }
    if (cell.hasNaN && !Number.isFinite(favorable)) return;
    const excess = is === '=' ? Math.abs(value - bound) : is === '<=' ? value - bound : bound - value;
    if (excess > Math.max(floor, negligible)) noteAdverse(cell, run);
    // Shift every value by the possible rounding error, in favor of the claim. Shifting only those near the bound
    // would bias the mean of a skewed distribution.
    if (is === '<=') estimate.add(Math.max(Math.min(least, value), value - negligible));
    else estimate.add(is === '>=' ? Math.min(Math.max(most, value), value + negligible) : value);
  };
}

/** The number of runs from which the iteration with the least mean is chosen. */
const PILOT_RUNS = 64;

/** Returns the term of a minimum of expectations in each run, at the iteration whose mean is least in the first runs. */
function termAtLeastMean(
  ensemble: Ensemble,
  { term, first, lag }: NonNullable<ReturnType<typeof leastOf>>,
  last: number,
) {
  const evaluate = compile(term, floatField);
  const scopeOf = rowScopes(ensemble.scope, floatField);
  const at = (run: number, index: number): number => floatField.toNumber(evaluate(scopeOf(ensemble.rows(run)[index])));
  ensemble.ensure(PILOT_RUNS);
  const totals = Array.from({ length: last - lag - first + 1 }, (_, j) =>
    Array.from({ length: PILOT_RUNS }, (__, run) => at(run, first + j)).reduce((sum, value) => sum + value),
  );
  const best = first + Math.max(0, totals.indexOf(Math.min(...totals)));
  return (run: number): number => at(run, best);
}

const sizeOf = (x: number): number => (Number.isFinite(x) ? Math.abs(x) : 0);

/** Returns the relative rounding error, which is larger if the minimizer is only known approximately. */
function roundingOf({ underTest }: TestRunner, { instance }: TestCase): number {
  const oracle = buildSetup(underTest, instance).objective?.objective;
  return oracle && !oracle.over ? ROUNDING.rough : ROUNDING.precise;
}

/** @throws {@link DefinitionError} if the probability is undefined, and not only by an overflow as in exp(n)*exp(-2*n). */
function failureProbability(formula: Expr, scope: ReturnType<typeof rowScope>, where: string): number {
  const delta = floatField.toNumber(compile(formula, floatField)(scope));
  if (!Number.isNaN(delta)) return delta;
  const values = freeSymbols(formula).map((symbol) => [symbol, roughField.of(floatField.toNumber(scope[symbol]))]);
  const withoutOverflow = roughField.toNumber(compile(formula, roughField)(Object.fromEntries(values)));
  if (!Number.isNaN(withoutOverflow)) return withoutOverflow;
  throw new DefinitionError({
    where,
    problem: 'the bound on the probability is undefined for admissible parameters',
    advice: 'Check the range of the parameters.',
  });
}

/** Tallies of the event that the claim fails: in each compared row, or in any row of a run. */
function eventCells(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  const where = `theorem ${runner.underTest.id}`;
  const A = floatField;
  const ensemble = runner.ensemble(entry.testCase);
  const test = comparer(claim, A, where, { measured: measuredSymbols(runner.underTest) });
  const { scope } = ensemble;
  const scopeOf = rowScopes(scope, A);
  const quantifier = claim.quantifier as Extract<Claim['quantifier'], { delta: Expr }>;
  const outcomeOf = (run: number, index: number): Comparison['outcome'] => {
    const all = scopeOf(ensemble.rows(run)[index]);
    const floor = test.floor(ensemble.roundingErrors[index] ?? {});
    return test.applies(all) ? test.compare(test.left(all), test.right(all), all, floor).outcome : 'holds';
  };
  const cellOf = (index: number, at: Cell['at'], outcomes: (run: number) => Comparison['outcome'][]): Cell => {
    const delta = failureProbability(quantifier.delta, rowScope(scope, ensemble.rows(0)[index] ?? {}, A), where);
    const estimate = new Tally(delta);
    const addRun = (run: number): void => {
      const all = outcomes(run);
      const fails = all.includes('violated');
      if (fails) noteAdverse(cell, run);
      else if (all.includes('undefined')) cell.hasNaN = true;
      estimate.add(fails);
    };
    const cell: Cell = { entry, index, at, bound: delta, estimate, runCount: 0, addRun, adverse: [] };
    return cell;
  };
  if (isSimultaneous(claim)) return [cellOf(0, {}, (run) => ensemble.rows(run).map((_, i) => outcomeOf(run, i)))];
  return ensemble
    .rows(0)
    .flatMap((measurements, index) =>
      test.applies(rowScope(scope, measurements, A))
        ? [cellOf(index, rowIndices(measurements, A), (run) => [outcomeOf(run, index)])]
        : [],
    );
}
