/**
 * Tests claims about expectations and probabilities by sampling runs, with anytime-valid sequential tests.
 *
 * A cell collects the values of one comparison, usually at one iteration of one test case, over many runs. A claim is
 * violated if the e-value against it is large: that is the wealth from betting against the claim, whose expectation is
 * at most 1 if the claim is true. It holds if every confidence limit is within the relative resolution `rho` of its
 * bound.
 *
 * Take x_{k+1} = (1 - 1.2 a_k) x_k with a_k ~ exponential(1), and the false claim E[x_k^2] <= 4 x_0^2. The mean grows
 * like 1.48^k, although almost every run tends to 0. The cell at k = 1 holds, and that at k = 100 is negligible. At
 * k = 16 the claim is false, and the sample mean rests on one run of thousands. Discarding this cell as imprecise would
 * let the claim pass, so a heavy tail has its own row in `STATES`.
 *
 * A sample normally ends at `cap` runs. It may grow to `reserve` if more runs could decide the claim, and to `utmost`
 * if that many are predicted to suffice. The budget of work may end it earlier.
 */

import { append, maxOf } from '../../../common/arrays.ts';
import { abortingAfter, noteCutShort, workLeft } from '../../../common/work.ts';
import { averagedIn, type Claim } from '../../../model/definitions/claim.ts';
import { comparer } from '../../../model/simulation/compare/compare.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import { isRandomProblem, type LabeledTestCase, type TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { looks, MIN_RUNS, RHO, TESTS_PER_CLAIM, Z_LIMIT } from '../../../model/simulation/samplingSchedule.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { normalCdf } from '../../../numerics/normal.ts';
import { moments } from '../../../numerics/sampleMoments.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { instanceScale } from '../dimensions/instanceScale.ts';
import { Tally } from '../statistics/indicators.ts';
import { SampledMean } from '../statistics/sampledMean.ts';
import { type TestLevels, type TestOutcome, testCells } from '../statistics/sequentialTest.ts';
import { budgetOfTestCase, confirmationBudget } from '../verdict/budget.ts';
import { type ClaimResult, OUT_OF_WORK, type ScenarioTally, tallyFor } from '../verdict/claimResult.ts';
import { confirmViolation } from './confirmSampled.ts';
import { type Cell, createCells, ROUNDING, sampleUpTo } from './sampleCells.ts';

/** For a test case that the search has selected, the resolution is multiplied by this factor. */
const FINE_RESOLUTION_FACTOR = 0.2;
/** A mean that exceeds its bound by this many standard errors gets more runs. */
const SUSPICIOUS_Z_SCORE = 2;
/** A mean that exceeds its bound by this many standard errors makes the claim inconclusive. */
const INCONCLUSIVE_Z_SCORE = 4;
/** The smallest sample for a mean that has no statistical test. */
const SIGNED_MEAN_RUNS = 1024;
/** The largest sample that is taken to explain an excess by the cutoff of the lowest values. */
const MAX_CUTOFF_RUNS = 16 * SIGNED_MEAN_RUNS;
/** If this fraction of the comparisons holds, those that lack only precision are discarded. */
const MIN_RESOLVED_FRACTION = 0.25;

/**
 * The states of a cell without a confirmed violation. The first row that some cell is in gives the result for the
 * claim. With a `quorum`, the claim holds if some cells hold, and at least this fraction of all. Otherwise it has the
 * row's `outcome`.
 */
const STATES = {
  undefined: { outcome: 'excess' },
  'far above the bound': { outcome: 'excess' },
  adverse: { outcome: 'excess' },
  'heavy tail': { outcome: 'heavy tail' },
  imprecise: { quorum: MIN_RESOLVED_FRACTION, outcome: 'imprecise' },
  negligible: { quorum: 0, outcome: 'negligible' },
  holds: { quorum: 0, outcome: 'holds' },
} as const;

type State = keyof typeof STATES;

const HEAVY_TAIL = 'rare large values may hide a violation';
const ONLY_ROUNDING = 'the two sides differ only by rounding errors, which samples cannot compare';
const ONLY_CUTOFF = 'the mean is within its bound, but its values are too widely spread for a statistical test';
const NOT_SAMPLED = { outcome: 'imprecise', flags: [] } as const;

/**
 * Why a claim is sampled. A 'suspect' is a test case that a search has selected, and its mean is resolved more finely.
 * With 'refute', exact expectations already support the claim. The samples can then only refute it, and only those with
 * a mean above the bound grow beyond `cap` runs.
 */
export type Purpose = 'decide' | 'refute' | 'suspect';

/**
 * Samples runs until the claim is decided, or the cap is reached.
 *
 * @param candidates - The test cases in order of preference. Those to which the claim does not apply are skipped.
 * @param maxGenerated - The number of generated test cases to sample. The theorem's own examples are all sampled.
 * @returns undefined if the claim applies to no candidate.
 */
export function testBySampling(
  runner: TestRunner,
  claim: Claim,
  candidates: readonly LabeledTestCase[],
  maxGenerated: number,
  purpose: Purpose = 'decide',
): ClaimResult | undefined {
  const isSelected = purpose === 'suspect';
  const allCells = selectCells(runner, claim, candidates, maxGenerated);
  const total = allCells.length;
  if (total === 0) return undefined;
  const isMean = claim.quantifier.kind === 'in-expectation';
  const testMethods = [`sampled ${isMean ? 'mean' : 'probability'}`];
  const rho = runner.effort.resolution[isMean ? 'expectation' : 'probability'];
  const notSampled = { ...NOT_SAMPLED, testMethods, tallies: new Map(), discarded: { count: total, total } };
  let cells = allCells;
  let whyDiscarded = ONLY_ROUNDING;
  while (cells.length > 0) {
    // The e-values are averaged over all cells, so discarding one does not make the others easier to reject.
    const alpha = (runner.effort.alpha / TESTS_PER_CLAIM) * (cells.length / total);
    const levels = { rho: isSelected ? FINE_RESOLUTION_FACTOR * rho : rho, alpha };
    const outcome = sampleUntilDecided(runner, cells, levels, purpose);
    if (!outcome) return { ...notSampled, reason: OUT_OF_WORK };
    const artifact = cells.find((cell) => isDueToCutoff(runner, claim, cell));
    if (artifact) {
      whyDiscarded = ONLY_CUTOFF;
      cells = cells.filter((cell) => cell !== artifact);
      continue;
    }
    const suspect = outcome.verdict === 'violated' ? cells[outcome.cell] : undefined;
    const confirmation = suspect && confirmViolation(runner, claim, suspect);
    if (confirmation !== 'rounding error') {
      const hasNaN = cells.some((cell) => cell.hasNaN);
      const isDecisive = confirmation?.violation || (confirmation && !hasNaN);
      const result = isDecisive ? confirmation : resultOfStates(cells, total, rho, isSelected);
      return { testMethods, hasNaN, ...evidenceOf(runner, cells, outcome), ...result };
    }
    cells = cells.filter((cell) => cell !== suspect);
  }
  return { ...notSampled, reason: whyDiscarded };
}

/**
 * Returns the empty cells of the theorem's examples, and of the first generated test cases to which the claim applies.
 */
function selectCells(runner: TestRunner, claim: Claim, candidates: readonly LabeledTestCase[], maxGenerated: number) {
  const cells: Cell[] = [];
  let generated = 0;
  for (const entry of postponeCostly(runner, candidates, () => generated < maxGenerated / 2)) {
    if (generated >= maxGenerated && entry.origin === 'drawn') break;
    const newCells = createCells(runner, claim, entry);
    if (newCells.length > 0 && entry.origin === 'drawn') generated++;
    append(cells, newCells);
  }
  return cells;
}

/**
 * Returns the state of a cell, and why it does not hold. Of the cells in one state, that of the highest rank is
 * reported.
 */
function stateOf({ estimate, hasNaN, entry }: Cell, rho: number): { state: State; reason?: string; rank: number } {
  if (hasNaN) {
    const reason = `the claim is NaN in some runs on ${entry.scenario}, which is not a counterexample`;
    return { state: 'undefined', reason, rank: 0 };
  }
  const z = zScore(estimate);
  if (z > INCONCLUSIVE_Z_SCORE) return { state: 'far above the bound', reason: describeExcess(estimate), rank: z };
  const { reason, runsNeeded: rank, isAdverse, isNegligible, restsOnFewRuns } = estimate.assess(rho);
  if (reason === undefined) return { state: 'holds', rank };
  if (isNegligible) return { state: 'negligible', reason, rank };
  if (restsOnFewRuns) return { state: 'heavy tail', reason: `${reason}; ${HEAVY_TAIL}`, rank };
  const shortfall = Number.isFinite(rank) ? `${reason}; about ${rank} runs would settle it` : reason;
  return { state: isAdverse ? 'adverse' : 'imprecise', reason: shortfall, rank };
}

/** Applies the table of states. `total` includes the cells that were discarded before. */
function resultOfStates(cells: readonly Cell[], total: number, rho: number, isSelected: boolean) {
  const order = Object.keys(STATES);
  const states = cells.map((cell) => ({ ...stateOf(cell, rho), entry: cell.entry }));
  const [{ state, reason }] = states.sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state) || b.rank - a.rank);
  // Take a value that is -999 with probability 0.001, and 1 otherwise. Its mean is 0, but most samples of 100 runs have
  // the mean 1. A search that maximizes sample means finds just such test cases. So on a selected one, a confidence
  // interval on the wrong side of the bound is a sign of a heavy tail, and not of a false claim.
  const row = STATES[isSelected && state === 'adverse' ? 'heavy tail' : state];
  const holding = states.filter(({ state }) => state === 'holds').map(({ entry }) => entry);
  const discarded = holding.length < total ? { count: total - holding.length, total } : undefined;
  const hasQuorum = 'quorum' in row && holding.length > 0 && holding.length >= row.quorum * total;
  if (hasQuorum || row.outcome === 'holds')
    return { outcome: 'holds', discarded, randomProblems: new Set(holding.filter(isRandomProblem)).size } as const;
  return { outcome: row.outcome, reason: reason!, discarded } as const;
}

/** Returns what was sampled, for the report. */
function evidenceOf({ effort }: TestRunner, cells: readonly Cell[], { logE, flags }: TestOutcome) {
  const intervals = cells.map((cell) => confidenceInterval(cell, effort.resolution.expectation));
  const entries = [...new Set(cells.map(({ entry }) => entry))];
  const tallies = new Map<string, ScenarioTally>();
  for (const entry of entries) tallyFor(tallies, entry).instances++;
  for (const [i, { runs, mean }] of intervals.entries()) {
    const tally = tallyFor(tallies, cells[i].entry);
    tally.runs = runs;
    tally.comparisons += runs;
    if (mean <= 1) tally.maxRatio = Math.max(tally.maxRatio, mean);
  }
  const isSuspect = cells.some(({ estimate }) => zScore(estimate) > SUSPICIOUS_Z_SCORE);
  return { flags, tallies, sampled: { logE, runs: countRuns(entries, cells), isSuspect, intervals } };
}

/** Yields the candidates, but a random one with costly runs only as a last resort. */
function* postponeCostly(runner: TestRunner, candidates: readonly LabeledTestCase[], isNeeded: () => boolean) {
  const costly: { entry: LabeledTestCase; work: number }[] = [];
  for (const entry of candidates) {
    const work = entry.origin === 'drawn' && candidates.length > 1 ? runner.workOfRun(entry.testCase) : 0;
    if (MIN_RUNS * work > budgetOfTestCase(runner.effort, 'smallest sample')) costly.push({ entry, work });
    else yield entry;
  }
  for (const { entry } of costly.sort((a, b) => a.work - b.work)) if (isNeeded()) yield entry;
}

/** Returns the sample mean of a cell and its confidence limits, as ratios to the bound. */
function confidenceInterval({ entry, estimate, at }: Cell, rho: number) {
  const { runs, mean, lower, upper } = estimate.assess(rho);
  const toRatio = (value: number): number => (estimate instanceof SampledMean ? estimate.overBound(value) : value);
  return { scenario: entry.scenario, runs, mean: toRatio(mean), lower: toRatio(lower), upper: toRatio(upper), at };
}

/** The cells of a test case share its runs, so only the largest sample counts. */
function countRuns(entries: readonly LabeledTestCase[], cells: readonly Cell[]): number {
  let total = 0;
  for (const entry of entries) {
    const sampleSizes = cells.filter((cell) => cell.entry === entry).map((cell) => cell.runCount);
    total += maxOf(sampleSizes);
  }
  return total;
}

/**
 * Doubles the number of runs until the test decides at the resolution `rho`, or the budget of runs or of work is spent.
 * Returns undefined if the work does not suffice for the first sample.
 */
function sampleUntilDecided(
  runner: TestRunner,
  cells: readonly Cell[],
  levels: Required<TestLevels>,
  purpose: Purpose,
): TestOutcome | undefined {
  const { cap, reserve, utmost } = runner.effort;
  const { rho } = levels;
  const estimates = cells.map((cell) => cell.estimate);
  let outcome: TestOutcome | undefined;
  for (const runs of looks(utmost)) {
    if (runs > reserve && !(outcome!.runsNeeded! <= utmost)) break;
    if (runs > cap && purpose === 'refute' && !estimates.some(isSuspicious)) break;
    const isHopeless = runs > cap && outcome!.runsNeeded === undefined && !estimates.some(isSuspicious);
    if (isHopeless && !needsRunsForQuorum(estimates, rho, reserve)) break;
    // Only undecided cells get more runs, also beyond `cap`: rare events and heavy tails need them.
    const isOpen = ({ estimate, hasNaN }: Cell): boolean => {
      if (hasNaN) return false;
      const { reason, isNegligible } = estimate.assess(rho);
      const isGivenUp = isNegligible && (runs > reserve || estimate instanceof Tally);
      return (reason !== undefined && !isGivenUp) || isSuspicious(estimate);
    };
    const open = outcome ? cells.filter(isOpen) : cells;
    // A sample that is one doubling short of its planned size may exceed its share, as a confirmation may.
    const extraWork = runs === cap && outcome?.verdict === 'inconclusive' ? confirmationBudget(runner.effort, true) : 0;
    // The runs of an unfinished doubling are not used, so the test still decides only at its fixed sample sizes.
    const isSampled = abortingAfter(workLeft() + extraWork, () => {
      for (const { entry } of open) runner.ensemble(entry.testCase).ensure(runs);
    });
    if (!isSampled) {
      noteCutShort();
      break;
    }
    for (const cell of open) sampleUpTo(runs, runner, cell);
    outcome = testCells(estimates, levels);
    if (outcome.verdict === 'violated') break;
    if (outcome.verdict === 'holds' && !estimates.some(isSuspicious)) break;
  }
  return outcome;
}

/**
 * Tests whether more runs would let the claim hold. That takes a quarter of the cells (`MIN_RESOLVED_FRACTION`). If 2
 * of 20 hold now, and 4 more are predicted to hold after `maxRuns` runs, those runs are worth making.
 */
function needsRunsForQuorum(estimates: readonly (SampledMean | Tally)[], rho: number, maxRuns: number): boolean {
  const open = estimates.map((estimate) => estimate.assess(rho)).filter(({ reason }) => reason !== undefined);
  const outOfReach = open.filter(({ runsNeeded }) => !(runsNeeded <= maxRuns));
  const allowed = (1 - MIN_RESOLVED_FRACTION) * estimates.length;
  return open.length > allowed && outOfReach.length <= allowed && !open.some(({ isAdverse }) => isAdverse);
}

/**
 * Tests whether an estimate gets more runs although it may hold already. A mean above its bound does, and so does a
 * frequency that is not yet resolved as finely as a mean. The verdict does not require that resolution, since a true,
 * tight bound on a rare event could not reach it within the budget.
 */
function isSuspicious(estimate: SampledMean | Tally): boolean {
  if (zScore(estimate) > SUSPICIOUS_Z_SCORE) return true;
  if (estimate instanceof SampledMean) return false;
  const { mean, resolution } = estimate.assess(RHO);
  return mean > 0 && resolution > RHO;
}

/** Returns the number of standard errors by which a mean or a frequency violates its bound. */
function zScore(estimate: SampledMean | Tally): number {
  if (estimate instanceof SampledMean && 'variance' in estimate.claim.samplingBound) return empiricalZScore(estimate);
  const { mean, lower, upper } = estimate.assess(0);
  const is = estimate instanceof SampledMean ? estimate.claim.is : '<=';
  if (is === '=') return 0;
  const excess = is === '>=' ? 1 - mean : mean - 1;
  const width = is === '>=' ? upper - mean : mean - lower;
  // A deterministic value has the standard error 0, so a rounding error would look significant.
  const rounding = estimate instanceof SampledMean ? estimate.scale.tolerance : ROUNDING.precise;
  return excess > rounding ? (Z_LIMIT * excess) / width : 0;
}

/** The same with the variance of the sample. The confidence limits use the declared one, which may hide any excess. */
function empiricalZScore({ values, claim: { is, bound, margin, floor } }: SampledMean): number {
  const { n, mean, sd } = moments(values);
  const deviation = { '<=': mean - bound, '>=': bound - mean, '=': Math.abs(mean - bound) }[is];
  const excess = deviation - floor - margin * Math.max(Math.abs(bound), sd);
  return excess > 0 ? (excess * Math.sqrt(n)) / sd : 0;
}

/** Describes a mean that exceeds its bound by many standard errors, but not significantly. */
function describeExcess(estimate: SampledMean | Tally): string {
  const { mean, runs } = estimate.assess(0);
  if (estimate instanceof SampledMean && 'variance' in estimate.claim.samplingBound)
    return `the estimate violates the bound in ${runs} runs, but the sampling bound allows rare values that offset it`;
  const percent = Number((100 * Math.abs(mean - 1)).toPrecision(2));
  return `the estimate exceeds the bound by ${percent} % in ${runs} runs, which is not statistically significant`;
}

/**
 * Tests whether the plain sample mean of a quantity with either sign is clearly above its bound. This refutes nothing.
 */
export function hasSignedExcess(runner: TestRunner, claim: Claim, { testCase }: LabeledTestCase): boolean {
  // If the larger side is random, a sample usually misses its rare large values, and a true claim would seem to fail.
  if (claim.is !== '<=' || averagedIn(claim).length > 1) return false;
  const scale = instanceScale(runner.underTest, claim, testCase);
  const ensemble = runner.ensemble(testCase);
  ensemble.ensure(1);
  return ensemble.rows(0).some((_, index) => {
    const plain = plainMean(runner, claim, testCase, index);
    if (!plain) return false;
    const rounding = ROUNDING.rough * Math.max(scale, Math.abs(plain.bound));
    return plain.mean - plain.bound - rounding > INCONCLUSIVE_Z_SCORE * plain.standardError;
  });
}

/**
 * Tests whether a cell exceeds its bound only because its lowest values were raised to the cutoff. For example, one
 * step of Leader SGD on n examples has a generalization gap of order 1/n, whose values spread by 1/sqrt(n).
 */
function isDueToCutoff(runner: TestRunner, claim: Claim, { isCutOff, estimate, entry, index }: Cell): boolean {
  if (!isCutOff || estimate.assess(0).mean <= 1) return false;
  for (let runs = SIGNED_MEAN_RUNS; runs <= MAX_CUTOFF_RUNS; runs *= 4) {
    const { mean, standardError, bound } = plainMean(runner, claim, entry.testCase, index, runs)!;
    if (Math.abs(mean - bound) > Z_LIMIT * standardError) return mean < bound;
  }
  return false;
}

/** Returns the sample mean of the left side in one row, with the values as measured, if the claim applies there. */
function plainMean(runner: TestRunner, claim: Claim, testCase: TestCase, index: number, runs = SIGNED_MEAN_RUNS) {
  const { applies, left, right } = comparer(claim, floatField, `theorem ${runner.underTest.id}`);
  const ensemble = runner.ensemble(testCase);
  ensemble.ensure(runs);
  const scopeOf = (run: number) => rowScope(ensemble.scope, ensemble.rows(run)[index], floatField);
  if (!applies(scopeOf(0))) return undefined;
  const values = Float64Array.from({ length: ensemble.runs }, (_, run) => floatField.toNumber(left(scopeOf(run))));
  const { n, mean, sd } = moments(values);
  return { mean, standardError: sd / Math.sqrt(n), bound: floatField.toNumber(right(scopeOf(0))) };
}

/** Estimates mean/bound or frequency/bound at each iteration from a few runs, and subtracts some standard errors. */
export function estimateRatios(
  runner: TestRunner,
  claim: Claim,
  entry: LabeledTestCase,
  runs: number,
  standardErrors = 1,
): readonly { readonly ratio: number; readonly at: Readonly<Record<string, number>> }[] {
  return createCells(runner, claim, entry).flatMap((cell) => {
    sampleUpTo(runs, runner, cell);
    const { mean, lower } = cell.estimate.assess(0);
    // One large value makes the standard error exceed the mean. Markov's inequality still gives a lower limit with the
    // same confidence. Without it the search would avoid rare, large excesses.
    const markovLimit = mean * normalCdf(-standardErrors);
    const ratio = Math.max(mean - (standardErrors * Math.max(0, mean - lower)) / Z_LIMIT, Math.min(mean, markovLimit));
    return Number.isNaN(ratio) ? [] : [{ ratio, at: cell.at }];
  });
}
