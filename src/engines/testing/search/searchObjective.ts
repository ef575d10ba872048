/**
 * Evaluates the ratio measured/bound on the test cases of the adversarial search, and confirms the violations.
 *
 * An excess is a ratio above 1 in float64, and is examined in high precision. Early and late iterations have separate
 * maxima, since many bounds are attained early. Budgets are in typical test cases (`WORK_PER_TEST_CASE`).
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { abortingAfter, countWork, WORK_PER_TEST_CASE, workDone } from '../../../common/work.ts';
import { averagedIn, type Claim } from '../../../model/definitions/claim.ts';
import {
  applicableSteps,
  type ComparisonMode,
  type ComparisonRecord,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import type { Stream } from '../../../numerics/random.ts';
import { auditDecision, decide } from '../confirm/confirm.ts';
import { hasExactProbability } from '../confirm/confirmProbability.ts';
import { isHarmlessNaN } from '../confirm/longRunArtifacts.ts';
import { attempt } from '../proposals/attempt.ts';
import { estimateRatios } from '../sampling/sampled.ts';
import type { Violation } from '../verdict/claimResult.ts';
import { CandidateFilter, PILOT_SAMPLE } from './candidateFilter.ts';

/** A claim that is searched. */
export interface Target {
  readonly index: number;
  readonly claim: Claim;
}

/** The largest ratio of one claim on one test case, early or late in the run. */
export interface RatioReached {
  readonly claim: number;
  readonly late: boolean;
  /** measured/bound. For a sample mean, one standard error is subtracted. */
  readonly ratio: number;
  readonly isSampled?: boolean;
}

export interface ObjectiveOptions {
  /** The budget of the search. */
  readonly work: number;
  /** The largest work of the float64 runs for one claim on one test case. Default: no limit. */
  readonly limit?: number;
  /** The iteration from which a comparison counts as late. */
  readonly middle: number;
  /** Whether the budget suffices for claims that need sampling. */
  readonly samples: boolean;
  /** Selects the excesses that are examined, if there are too many. */
  readonly random: Stream;
}

/**
 * Once `least` excesses have been examined, and have used this fraction of the budget, only a random subset of the
 * clear excesses is examined.
 */
const PATIENCE = { least: 3, fraction: 0.2 } as const;
/** The largest fraction of the runs without rounding estimates that may have to be repeated with them. */
const MAX_REPEATED = 0.1;
/** The work that is counted for generating a test case, in addition to that of preparing and running it. */
const GENERATION_WORK = 0.4 * WORK_PER_TEST_CASE;

/** What the float64 runs of one test case show about one claim. */
interface Evaluation {
  readonly reached: RatioReached[];
  /** The comparisons that high precision must decide. */
  readonly excesses?: { readonly records: readonly ComparisonRecord[]; readonly mode: ComparisonMode };
}

/** The objective of the search. It also records the results for each claim. */
export class SearchObjective {
  /** The comparison with the largest ratio that is neither sampled nor a violation. */
  readonly highest = new Map<number, ComparisonRecord>();
  readonly refuted = new Map<number, Violation>();
  /** Why a claim is inconclusive: an excess was measured but not confirmed. */
  readonly open = new Map<number, string>();
  /** As in `ClaimSearchResult`. */
  readonly brokenRuns = new Map<number, string[]>();
  /** The violations that leave a claim open because their test case fails its audit. */
  readonly unaudited = new Map<number, Violation>();
  /**
   * The largest work of the float64 runs for one claim on the latest test case. It exceeds `limit` if they were
   * aborted.
   */
  latestWork = 0;
  private readonly start = workDone();
  private readonly roundings = new Map<number, number>();
  private preciseWork = 0;
  /** For each combination of scenarios: the runs without rounding estimates, and how many had to be repeated. */
  private readonly roughRuns = new Map<string, { readonly runs: number; readonly repeated: number }>();
  private readonly filters: ReadonlyMap<number, CandidateFilter>;
  private readonly runner: TestRunner;
  private readonly targets: readonly Target[];
  private readonly options: ObjectiveOptions;

  constructor(runner: TestRunner, targets: readonly Target[], options: ObjectiveOptions) {
    this.runner = runner;
    this.targets = targets;
    this.options = options;
    this.filters = new Map(
      targets.map((target) => [target.index, new CandidateFilter(runner, target, options.middle)]),
    );
  }

  /** The work since the search began. */
  get spent(): number {
    return (workDone() - this.start) / WORK_PER_TEST_CASE;
  }

  /** Returns the ratios of all claims that are not refuted yet. `cachedRunner` has already run the test case. */
  measure(testCase: TestCase, cachedRunner?: TestRunner): RatioReached[] {
    const { underTest, seed, effort } = this.runner;
    if (!cachedRunner) countWork(GENERATION_WORK);
    this.latestWork = 0;
    const runner = cachedRunner ?? new TestRunner(underTest, seed, { ...effort, paths: effort.climbed });
    const entry: LabeledTestCase = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' };
    return this.targets
      .filter(({ index }) => !this.refuted.has(index))
      .flatMap((target) => attempt(() => this.measureOne(runner, target, entry, cachedRunner !== undefined)) ?? []);
  }

  /** Returns the ratios on a test case that the random tests have run and decided. */
  score(entry: LabeledTestCase): RatioReached[] {
    return this.targets.flatMap(
      (target) => attempt(() => this.evaluate(this.runner, target, entry, true).reached) ?? [],
    );
  }

  /** Estimates the best sampled candidates again within `work`, and tests the winners. */
  testCandidates(work: number): void {
    for (const [index, filter] of this.filters) {
      if (this.refuted.has(index)) continue;
      const { violation, open } = filter.testCandidates(work / this.filters.size);
      if (violation) this.refuted.set(index, violation);
      if (open !== undefined) this.open.set(index, open);
    }
  }

  private measureOne(runner: TestRunner, target: Target, entry: LabeledTestCase, isCached: boolean): RatioReached[] {
    const { limit = Number.POSITIVE_INFINITY } = this.options;
    const before = this.spent;
    const finished = abortingAfter(limit * WORK_PER_TEST_CASE, () => this.evaluate(runner, target, entry, isCached));
    this.latestWork = Math.max(this.latestWork, this.spent - before);
    const { reached = [], excesses } = finished?.value ?? {};
    if (excesses) this.decide(runner, target, excesses.records, excesses.mode);
    return reached;
  }

  private evaluate(runner: TestRunner, target: Target, entry: LabeledTestCase, isCached: boolean): Evaluation {
    const { index, claim } = target;
    const { testCase } = entry;
    const mode = routeOf(runner, claim, testCase);
    if (mode === 'sampled') return { reached: this.options.samples ? this.sample(runner, target, entry) : [] };
    // All claims share one run, which may stop after the last iteration to which any of them applies.
    const claims = this.targets.map((target) => target.claim);
    const within = mode === 'every-run' && !isCached ? applicableSteps(runner, claims, testCase) : undefined;
    const compare = (isRough: boolean): ComparisonRecord[] =>
      comparisonRecords(runner, claim, entry, { run: 0, mode, within, isRough }).filter(
        ({ comparison }) => comparison.outcome !== 'skipped',
      );
    const rough = mode === 'every-run' && !isCached && this.isRoughFirst(entry) ? compare(true) : undefined;
    const records = rough && this.canTrust(index, entry, rough) ? rough : compare(false);
    const excesses = records.filter(isSuspect);
    // At k = 0 many bounds are attained by definition, so that comparison counts only if it is the only one.
    const later = records.filter(({ at }) => at.k !== 0);
    const others = (later.length > 0 ? later : records).filter((record) => !isSuspect(record));
    for (const record of others)
      if (record.comparison.ratio > (this.highest.get(index)?.comparison.ratio ?? -1)) this.highest.set(index, record);
    const ratios = others.map(({ comparison, at }) => ({ ratio: comparison.ratio, at }));
    return {
      reached: this.reached(index, ratios),
      ...(excesses.length > 0 && { excesses: { records: excesses, mode } }),
    };
  }

  /**
   * Tests whether to try a "rough" run first, which is one without estimates of its rounding errors. It is faster, but
   * must be repeated with them if it has an excess or a new largest ratio. So a scenario gets rough runs only as long
   * as at most a tenth of them were repeated.
   */
  private isRoughFirst({ scenario }: LabeledTestCase): boolean {
    const { runs, repeated } = this.roughRuns.get(scenario) ?? { runs: 0, repeated: 0 };
    return !this.runner.underTest.theorem.computation && repeated <= 1 + MAX_REPEATED * runs;
  }

  /**
   * Tests whether rounding estimates are unnecessary: there is no excess and no ratio to report, and the sides have not
   * decayed to the size of rounding errors.
   */
  private canTrust(index: number, { scenario }: LabeledTestCase, records: readonly ComparisonRecord[]): boolean {
    const highest = this.highest.get(index)?.comparison.ratio ?? -1;
    const sizeOf = ({ comparison }: ComparisonRecord): number =>
      Math.max(Math.abs(comparison.left), Math.abs(comparison.right));
    const floor = FLOAT_MARGIN * records.reduce((most, record) => Math.max(most, sizeOf(record)), 0);
    const isTrusted = records.every(
      (record) =>
        !isSuspect(record) && sizeOf(record) >= floor && (record.at.k === 0 || record.comparison.ratio <= highest),
    );
    const { runs, repeated } = this.roughRuns.get(scenario) ?? { runs: 0, repeated: 0 };
    this.roughRuns.set(scenario, { runs: runs + 1, repeated: repeated + Number(!isTrusted) });
    return isTrusted;
  }

  private sample(runner: TestRunner, { index, claim }: Target, entry: LabeledTestCase): RatioReached[] {
    const before = this.spent;
    const reached = this.reached(index, estimateRatios(runner, claim, entry, PILOT_SAMPLE));
    // Another claim may have made the runs already.
    const workPerRun = Math.max(this.latestWork, this.spent - before) / PILOT_SAMPLE;
    for (const { late, ratio } of reached)
      this.filters.get(index)!.keep({ testCase: entry.testCase, late, ratio, workPerRun });
    return reached.map((score) => ({ ...score, isSampled: true }));
  }

  /** Returns the largest ratios in the early and in the late iterations. */
  private reached(
    claim: number,
    comparisons: readonly { readonly ratio: number; readonly at: Readonly<Record<string, number>> }[],
  ): RatioReached[] {
    const highest: (number | undefined)[] = [undefined, undefined];
    for (const { ratio, at } of comparisons) {
      const late = Number((at.k ?? 0) > this.options.middle);
      highest[late] = Math.max(ratio, highest[late] ?? ratio);
    }
    return highest.flatMap((ratio, late) => (ratio === undefined ? [] : [{ claim, late: late === 1, ratio }]));
  }

  /**
   * Recomputes the largest excess and the first clear one in high precision. Next to an unstable point, rounding grows
   * with every iteration, so only the early part of a float64 run may be real.
   */
  private decide(
    runner: TestRunner,
    { index, claim }: Target,
    excesses: readonly ComparisonRecord[],
    mode: ComparisonMode,
  ): void {
    const largest = excesses.reduce((a, b) => (b.comparison.ratio > a.comparison.ratio ? b : a));
    const roundingCount = this.roundings.get(index) ?? 0;
    // If the bound is 0, every rounding error is a large relative excess. Only a few of them are examined.
    const isPatient = roundingCount < PATIENCE.least || this.preciseWork < PATIENCE.fraction * this.options.work;
    if (!isPatient && (!isClear(largest) || this.options.random.index(roundingCount) > 0)) return;
    const { testCase } = largest.entry;
    this.roundings.set(index, roundingCount + 1);
    const first = excesses.find(isClear) ?? largest;
    const before = this.spent;
    const decided = decide(runner, claim, [...new Set([largest, first])], mode);
    this.preciseWork += this.spent - before;
    const audited = auditDecision(runner.underTest, testCase, decided);
    if (audited.outcome === 'violated') this.refuted.set(index, audited.violation);
    // A comparison whose sides both overflow in high precision decides nothing.
    if (audited.outcome !== 'unknown' || audited.isOverflow) return;
    const isLate = (largest.at.k ?? 0) > this.options.middle;
    if (audited.isUndefined && isLate && isHarmlessNaN(runner, claim, testCase)) return;
    if (audited.mayBeDiscarded?.()) this.brokenRuns.getOrInsert(index, []).push(audited.reason);
    else this.open.set(index, audited.reason);
    if (audited.unaudited) this.unaudited.set(index, audited.unaudited);
  }
}

const isClear = ({ comparison }: ComparisonRecord): boolean => comparison.ratio > 1 + FLOAT_MARGIN;

const isSuspect = ({ comparison: { outcome } }: ComparisonRecord): boolean =>
  outcome === 'violated' || outcome === 'undefined';

/** Returns how a claim is compared on a test case: directly, by an exact expectation or probability, or by sampling. */
export function routeOf(runner: TestRunner, claim: Claim, testCase: TestCase): ComparisonMode | 'sampled' {
  const { kind } = claim.quantifier;
  if (kind === 'with-probability') return hasExactProbability(runner, claim, testCase) ? 'probability' : 'sampled';
  if (kind === 'almost-surely') return 'sampled';
  if (kind !== 'in-expectation') return 'every-run';
  return runner.exact(testCase, averagedIn(claim)) instanceof UnsupportedError ? 'sampled' : 'expectation';
}
