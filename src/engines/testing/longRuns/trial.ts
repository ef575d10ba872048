/** Screens a test case with a few runs in float64. This decides nothing, but selects what is worth a test. */

import { abortingAfter, workDone } from '../../../common/work.ts';
import { compile } from '../../../language/ir/formula.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Method } from '../../../model/definitions/method.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { type Comparer, comparer } from '../../../model/simulation/compare/compare.ts';
import { type Observed, prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { rowScopes } from '../../../model/simulation/run/rowScope.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { UNDERFLOW } from '../../../model/simulation/tolerances.ts';
import { seededStreams, watchedStreams } from '../../../numerics/random.ts';
import { moments } from '../../../numerics/sampleMoments.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { attemptFarOut } from '../proposals/attempt.ts';

/** The fractions of the horizon at which a run is measured. Averaging the later ones takes the place of many runs. */
const CHECKPOINTS = [1 / 4, 1, 4, 9, 10, 11, 12, 13, 14, 15, 16].map((i) => i / 16);
/** The problems have constants near 1, so a smaller excess may be a rounding error. */
const NEGLIGIBLE = 1e-11;
/** Ratios are capped, so that one huge value does not inflate a standard error. */
const MAX_RATIO = 100;
/** The number of runs that estimate a mean, and the standard errors by which it must exceed the bound. */
const SAMPLE = { least: 12, leastOfEstimates: 20, most: 96, errors: 3.5 };

/** A test case with the runs that all claims share. */
export interface Trial {
  readonly testCase: TestCase;
  readonly isAtMinimizer: boolean;
  /** For each run and claim: measured/bound late in the run, or NaN if the claim does not apply. */
  readonly ratios: number[][];
  /** For each claim: by how much measured/bound has risen since the first quarter of the latest run. */
  rises: readonly number[];
  isRandom: boolean;
  /** The claims whose left side has fallen from a usual size to one that float64 cannot follow. */
  readonly underflowed: Set<number>;
  /** The work of one run. */
  work: number;
  /** The number of copies of the iterate, if the method has any. */
  workers?: number;
  /** The inverse of the spectral gap of a connected network. */
  inverseGap?: number;
}

/** Measured/bound after a quarter of a run, and toward its end. */
interface Ratios {
  readonly early: number;
  readonly late: number;
}

const mean = (values: readonly number[]): number => values.reduce((sum, x) => sum + x, 0) / values.length;

export const meanRatio = ({ ratios }: Trial, claim: number): number => mean(ratios.map((run) => run[claim]));

/**
 * The mean ratio without the first of several runs. A test case gets further runs only if its first one was high, so
 * that run would bias the mean upward.
 */
export const laterRatio = ({ ratios }: Trial, claim: number): number =>
  mean(ratios.slice(ratios.length > 1 ? 1 : 0).map((run) => run[claim]));

/** Returns the number of workers or nodes in a test case, if it has any. */
export const countWorkers = (underTest: TheoremUnderTest, testCase: TestCase): number | undefined =>
  new Screen(underTest, [], 0).start(testCase, Infinity)?.workers;

export class Screen {
  private readonly underTest: TheoremUnderTest;
  private readonly comparers: readonly Comparer[];
  private runCount = 0;
  private workers?: number;
  private readonly claims: readonly Claim[];
  private readonly seed: number;

  constructor(underTest: TheoremUnderTest, claims: readonly Claim[], seed: number) {
    this.claims = claims;
    this.seed = seed;
    const { theorem, id } = underTest;
    this.underTest = { ...underTest, theorem: mapMethod(theorem, (method) => this.countingWorkers(method)) };
    this.comparers = claims.map((claim) => comparer(claim, floatField, `theorem ${id}`));
  }

  /** Makes the first run, unless the test case violates a hypothesis or needs more work than `maxWork`. */
  start(testCase: TestCase, maxWork: number): Trial | undefined {
    if (!attemptFarOut(() => ruledOut(this.underTest, testCase) === undefined)) return undefined;
    const { problem, network } = buildSetup(this.underTest, testCase.instance);
    const isAtMinimizer = problem?.start.every((x, i) => x === problem.minimizer?.[i]) ?? false;
    const trial: Trial = {
      testCase,
      isAtMinimizer,
      ratios: [],
      rises: [],
      isRandom: false,
      underflowed: new Set(),
      work: 0,
    };
    if (!this.addRun(trial, maxWork)) return undefined;
    trial.workers = this.workers ?? network?.nodes;
    const [rho] = network?.facts.mixing ?? [1];
    if (rho < 1) trial.inverseGap = 1 / (1 - rho);
    return trial;
  }

  /**
   * Tests whether measured/bound is above a threshold, and clearly above 1. It adds runs until that is settled.
   *
   * @param maxWork - The work after which only the smallest sample is completed.
   */
  exceeds(trial: Trial, claim: number, threshold: number, maxWork: number): boolean {
    const end = workDone() + maxWork;
    // A computation's estimate is not averaged over iterations, so a few runs often exceed a tight bound by chance.
    const least = this.underTest.theorem.computation?.estimates ? SAMPLE.leastOfEstimates : SAMPLE.least;
    while (meanRatio(trial, claim) > threshold) {
      if (!this.isSampled(trial, claim)) return true;
      const { n, mean, sd } = moments(Float64Array.from(trial.ratios, (run) => Math.min(10, run[claim])));
      if (n >= least && mean - (SAMPLE.errors * sd) / Math.sqrt(n) > 1) return true;
      const isSpent = n >= SAMPLE.most || (n >= least && workDone() > end);
      if (isSpent || !this.addRun(trial, 4 * trial.work)) break;
    }
    return false;
  }

  private isSampled({ isRandom }: Trial, claim: number): boolean {
    return isRandom && this.claims[claim].quantifier.kind !== 'every-run';
  }

  /** Returns false if the run fails, or needs more work than `maxWork`. */
  addRun(trial: Trial, maxWork: number): boolean {
    const before = workDone();
    const ratios = abortingAfter(maxWork, () => attemptFarOut(() => this.run(trial)))?.value;
    if (!ratios) return false;
    trial.work = workDone() - before;
    trial.ratios.push(ratios.map(({ late }) => late));
    trial.rises = ratios.map(({ early, late }) => late - early);
    return true;
  }

  private run(trial: Trial): Ratios[] {
    const { testCase } = trial;
    const at = [...new Set(CHECKPOINTS.map((fraction) => Math.ceil(fraction * testCase.parameters.T)))];
    const streams = watchedStreams(seededStreams(this.seed, 'screen', this.runCount++), () => (trial.isRandom = true));
    const observed = prepare(this.underTest, testCase, 'float64').run(streams, at, true);
    return this.claims.map((_, claim) => this.ratiosOf(trial, claim, observed));
  }

  private ratiosOf(trial: Trial, claim: number, { scope, rows }: Observed): Ratios {
    const { T } = trial.testCase.parameters;
    const scopeAt = rowScopes(scope, floatField);
    const late: number[] = [];
    let early = 0;
    let last = Number.NaN;
    for (const row of rows) {
      const values = scopeAt(row);
      const ratio = this.ratioAt(claim, values);
      if (Number.isNaN(ratio)) continue;
      last = ratio;
      if (values.k === undefined || floatField.toNumber(values.k) > T / 2) late.push(ratio);
      else early = ratio;
    }
    const lastLeft = rows.length > 0 ? floatField.toNumber(this.comparers[claim].left(scopeAt(rows.at(-1)!))) : 1;
    if (!trial.isAtMinimizer && Math.abs(lastLeft) < UNDERFLOW) trial.underflowed.add(claim);
    // A diverging run ends in NaN, and is judged by its last number.
    return { early, late: this.isSampled(trial, claim) && late.length > 0 ? mean(late) : last };
  }

  /**
   * Returns 1 + excess/|bound|. That is measured/bound for a positive upper bound, and exceeds 1 exactly if the claim
   * fails, whatever the signs. It is linear in the left side, so its mean over runs is the ratio of the mean.
   */
  private ratioAt(claim: number, values: Parameters<Comparer['left']>[0]): number {
    const { toNumber } = floatField;
    const sides = this.comparers[claim];
    if (!sides.applies(values)) return Number.NaN;
    const { is, quantifier } = this.claims[claim];
    const bound = toNumber(sides.right(values));
    const excess = (is === '<=' ? 1 : -1) * (toNumber(sides.left(values)) - bound);
    const ratio = (excess + Math.abs(bound)) / (Math.abs(bound) + NEGLIGIBLE);
    if (quantifier.kind !== 'with-probability') return Math.min(MAX_RATIO, ratio);
    // For P[failure] <= delta, a run that fails counts 1/delta, so the mean over runs estimates P[failure]/delta. The
    // others count a hundredth of their ratio, which ranks the test cases on which no run has failed yet.
    const delta = toNumber(compile(quantifier.delta, floatField)(values));
    return ratio > 1 ? Math.min(MAX_RATIO, 1 / delta) : ratio / MAX_RATIO;
  }

  private countingWorkers(method: Method): Method {
    const init: Method['init'] = (context, parameters) => {
      const started = method.init(context, parameters);
      const copies = 'views' in started ? started.views.x_i : undefined;
      this.workers = Array.isArray(copies) ? copies.length : undefined;
      return started;
    };
    return Object.create(method, { init: { value: init } });
  }
}
