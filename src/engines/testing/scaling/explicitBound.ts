/**
 * Tests an explicit bound at long horizons, high dimensions, large condition numbers and rare events.
 *
 * The search over scales (`scaleSearch.ts`) maximizes the ratio on larger and larger problems. A ratio measured/bound
 * above 1 is an excess, and is confirmed. A ratio that keeps growing is evidence against the bound, however small it
 * still is. The rest of the budget goes to single probes where an excess can hide without a trend. Sizes are in
 * iterations of a method with one short vector.
 */

import { maxOf } from '../../../common/arrays.ts';
import { formatCount, formatNumber } from '../../../common/layout.ts';
import { isOutOfWork } from '../../../common/work.ts';
import { summands } from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { MAX_TESTS } from '../../../model/simulation/samplingSchedule.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Decision } from '../confirm/confirm.ts';
import { followUpBudget } from '../verdict/budget.ts';
import type { Violation } from '../verdict/claimResult.ts';
import type { ClaimSearchResult } from '../verdict/searchResult.ts';
import type { TestedSizes } from '../verdict/verdict.ts';
import { confirmExcess } from './confirmExcess.ts';
import type { Direction } from './coordinates.ts';
import { largestNumber } from './largestNumber.ts';
import type { LevelBudget, Measurement, Profile } from './profiles.ts';
import { LAST_LEVEL, ScaleSearch } from './scaleSearch.ts';
import { HORIZON, type Point } from './space.ts';
import { sizeAt } from './trend.ts';

export interface FarSearchResult extends Omit<ClaimSearchResult, 'claim'> {
  readonly evaluations: number;
  readonly sizes: TestedSizes;
}

const LONGEST_PEP = 32;
/**
 * Sizes other than the horizon are cheap to increase, so the search jumps to these levels even if the ratio does not
 * rise.
 */
const JUMPS = [8, 11];
const FARTHEST_LEVEL = maxOf(JUMPS);
/** The largest size of a blind run: one that is made although the ratio has not risen in its direction. */
const LONGEST_BLIND_RUN = 2 ** 13;
/** The budget of a probe. */
const BUDGET = { work: 1e5, longestRun: 2 ** 18, remeasuring: 2 ** 15, remeasuredFrom: 1 };
/** Rare events need many runs of each test case. */
const RARE_WORK = 6e5;
/**
 * The user's solver may be slow, and has no worst case that covers its first iterations. It gets many short runs, and a
 * few long ones while the ratio rises with the horizon. That rise shows only if the maxima are accurate.
 */
const OF_SOLVER = {
  onHorizon: { evaluations: 256, work: 8e5, longestRun: 2 ** 14, remeasuring: 2 ** 13 },
  elsewhere: { evaluations: 256, work: 1e5, longestRun: 2 ** 7, remeasuring: 2 ** 9 },
};
/**
 * The user's solver gets too few long runs for a narrow confidence interval. So a sample mean above this multiple of
 * the bound goes to the statistical test, even if its interval includes the bound.
 */
const SUSPECT_MEAN = 1.75;
/** A run with an excess is shortened to this size, as long as its ratio stays above `CLEAR_RATIO`. */
const SHORT_RUN = 256;
const CLEAR_RATIO = 1.001;
/** The number of problems that are tried in place of one whose excess needs a long run. */
const NEIGHBORS = 32;
/** A ratio above this fraction of the maximum ties with it. */
const TIE = 0.999;

/**
 * Searches for a violation of one claim. Returns undefined unless the claim is an upper bound on runs of a method, and
 * some scenario that can be scaled satisfies its assumptions.
 */
export function testAtLargeSizes(runner: TestRunner, claim: Claim): FarSearchResult | undefined {
  const confirm = (testCase: TestCase): Decision => confirmExcess(runner, claim, testCase);
  return isSupported(runner, claim) ? new ExplicitBoundTest(runner, claim, confirm).run() : undefined;
}

/** Returns the first test case on which the same search sees an excess. It is not confirmed. */
export function findExcess(runner: TestRunner, claim: Claim): TestCase | undefined {
  if (!isSupported(runner, claim)) return undefined;
  const test = new ExplicitBoundTest(runner, claim);
  test.run();
  return test.excess;
}

function isSupported({ underTest: { theorem } }: TestRunner, { is, quantifier }: Claim): boolean {
  const isOfRuns = ['every-run', 'in-expectation', 'with-probability'].includes(quantifier.kind);
  return theorem.method !== undefined && !theorem.problem && is === '<=' && isOfRuns;
}

const maximum = (values: readonly number[]): number | undefined =>
  values.length > 0 ? values.reduce((a, b) => Math.max(a, b)) : undefined;

class ExplicitBoundTest {
  /** The test case that has ended the search. */
  excess?: TestCase;
  private readonly search: ScaleSearch;
  private readonly budget: Omit<LevelBudget, 'evaluations'>;
  private readonly isSolver: boolean;
  private readonly isOfRareEvents: boolean;
  private examined = 0;
  private confirmations = 0;
  private violation?: Violation;
  private whyUndecided?: string;
  private readonly claim: Claim;
  private readonly confirm?: (testCase: TestCase) => Decision;

  constructor(runner: TestRunner, claim: Claim, confirm?: (testCase: TestCase) => Decision) {
    this.claim = claim;
    this.confirm = confirm;
    this.isOfRareEvents = claim.quantifier.kind === 'with-probability';
    this.isSolver = runner.underTest.theorem.method?.external !== undefined;
    const budget = this.isOfRareEvents ? { ...BUDGET, work: RARE_WORK } : BUDGET;
    this.budget = this.isSolver ? { ...budget, longestRun: OF_SOLVER.elsewhere.longestRun } : budget;
    const terms = summands(claim.right).map((right) => ({ ...claim, right }));
    this.search = new ScaleSearch(
      runner,
      { claim, terms },
      {
        rareEvents: this.isOfRareEvents,
        reserve: followUpBudget(runner.effort),
        adjust: (levelBudget, profile, level) => this.adjust(levelBudget, profile, level),
        isFinished: () => this.confirmLargestExcess(),
      },
    );
  }

  run(): FarSearchResult | undefined {
    const { space, profiles } = this.search;
    if (!space.isScalable) return undefined;
    this.search.run();
    const growing = this.search.profileWith('grows');
    const growth = growing && describeGrowth(growing);
    for (const profile of profiles) this.followRay(profile);
    for (const profile of profiles) this.searchPairs(profile);
    for (const profile of profiles) this.lengthenTies(profile);
    return { ...this.result(), ...growth };
  }

  private result(): FarSearchResult {
    const { violation, whyUndecided } = this;
    const { measurements, meter } = this.search;
    const isSampled = meter.isRandom && this.claim.quantifier.kind !== 'every-run';
    const ratios = isSampled ? [] : measurements.map(({ ofBound }) => ofBound);
    const late = measurements.filter(({ testCase }) => testCase.parameters.T > LONGEST_PEP);
    const lateRatio = late.reduce((most, { ofBound }) => Math.max(most, ofBound), 0);
    return {
      violation,
      whyUndecided,
      lateRatio,
      maxRatio: maximum(ratios.filter((ratio) => ratio <= 1 + FLOAT_MARGIN)),
      evaluations: this.search.evaluations,
      sizes: this.sizesOf(measurements),
    };
  }

  private adjust(levelBudget: LevelBudget, { direction }: Profile, level: number): LevelBudget {
    const adjusted = this.isSolver ? solverBudget(levelBudget, direction, level) : levelBudget;
    const least = this.isSolver ? 0 : BUDGET.longestRun / (this.search.meter.isRandom ? 4 : 1);
    const work = Math.max(adjusted.work, this.isOfRareEvents ? RARE_WORK : 0);
    return { ...adjusted, work, longestRun: Math.max(adjusted.longestRun, least) };
  }

  /** Continues a profile while it may reach the bound, however slowly it rises. */
  private followRay(profile: Profile): void {
    const level = (): number => profile.maxima.at(-1)?.point.level ?? LAST_LEVEL;
    const extend = (to: number, levelBudget: Pick<LevelBudget, 'evaluations' | 'isGlobal'>): boolean =>
      !this.excess && !isOutOfWork() && this.search.advance(profile, to, { ...this.budget, ...levelBudget });
    const isPromising = (): boolean => mayReachBound(profile.maxima) || this.isBeforeTimeScale(profile);
    while (level() < LAST_LEVEL && !this.search.isRedundant(profile) && isPromising())
      if (!extend(level() + 1, { evaluations: 10 })) break;
    if (profile.direction.key === HORIZON) return;
    for (const jump of JUMPS)
      if (jump > (profile.maxima.at(-1)?.point.level ?? 0)) extend(jump, { evaluations: 16, isGlobal: true });
  }

  /** A number of the theorem, as in exp(-k/100000), may have no effect on the ratio until the horizon is as large. */
  private isBeforeTimeScale({ direction, maxima }: Profile): boolean {
    if (direction.key !== HORIZON || this.isSolver || maxima.length === 0) return false;
    const timeScale = largestNumber(this.search.space.underTest.theorem);
    return timeScale <= this.budget.longestRun && maxima.at(-1)!.testCase.parameters.T < timeScale;
  }

  /**
   * A profile makes one coordinate large. If a claim fails only where two are large together, the ratio may be flat
   * along each. So the farthest maxima that are cheap to run are also moved far in every other direction.
   */
  private searchPairs({ direction, maxima }: Profile): void {
    const starts = maxima.filter(({ size }) => size <= LONGEST_BLIND_RUN / 8).slice(-2);
    for (const other of this.search.space.directions.filter(({ key }) => key !== direction.key))
      for (const start of starts) this.moveFar(start, other);
  }

  /**
   * After one iteration, many families have the same ratio, so the maximum among them is arbitrary. This runs each of
   * the tied ones for longer, which tells them apart.
   */
  private lengthenTies({ maxima, runnersUp }: Profile): void {
    const best = maxima.at(-1);
    const horizon = this.search.space.directions.find(({ key }) => key === HORIZON);
    if (!best || !horizon || best.testCase.parameters.T > 1 || this.search.meter.isRandom) return;
    for (const tied of runnersUp.filter((other) => other !== best && other.value > TIE * best.value))
      this.moveFar(tied, horizon);
  }

  /** Moves one coordinate as far as a blind run allows, and then further while the ratio may reach the bound. */
  private moveFar(start: Measurement, direction: Direction): void {
    if (this.excess || isOutOfWork()) return;
    const { sizes, meter } = this.search;
    // A random method needs at least 4 runs of each point, and 16 of one that seems to exceed the bound.
    const [runs, mostRuns] = meter.isRandom ? [4, 16] : [1, 1];
    const isAffordable = (point: Point): boolean => mostRuns * sizes.at(point) <= this.budget.longestRun;
    const points = pointsBeyond(start.point, direction).filter(isAffordable);
    const first = points.findLastIndex((point) => runs * sizes.at(point) <= LONGEST_BLIND_RUN);
    if (first < 0) return;
    const path = [start];
    for (const point of points.slice(first)) {
      const measured = this.excess || isOutOfWork() ? undefined : this.search.probe(point, this.budget);
      if (!measured) return;
      this.confirmLargestExcess();
      path.push(measured);
      if (!approachesBound(path)) return;
    }
  }

  /** Tries to confirm the largest excess among the new measurements, and returns whether the search is over. */
  private confirmLargestExcess(): boolean {
    const latest = this.search.measurements.slice(this.examined);
    this.examined += latest.length;
    const isSuspect = ({ overall, ofBound }: Measurement): boolean =>
      overall > 1 + FLOAT_MARGIN || (this.isSolver && ofBound > SUSPECT_MEAN);
    const [excess] = latest.filter(isSuspect).sort((a, b) => b.overall - a.overall);
    if (!excess || this.confirmations++ >= MAX_TESTS.largeSizes) return false;
    const { testCase } = this.shortened(excess);
    const decision = this.confirm?.(testCase);
    if (!decision || decision.outcome === 'violated') this.excess = testCase;
    if (decision?.outcome === 'violated') this.violation = decision.violation;
    if (decision?.outcome === 'unknown')
      this.whyUndecided ??= `measured/bound reaches ${Number(excess.ofBound.toPrecision(4))} in float64, but ${decision.reason}`;
    return this.excess !== undefined;
  }

  /**
   * Halves the horizon and the dimension while the excess stays clear, since long runs are slow or impossible to
   * confirm.
   */
  private shortened(excess: Measurement): Measurement {
    if (this.search.meter.isRandom) return excess;
    const clear = Math.min(CLEAR_RATIO, (1 + excess.overall) / 2);
    let shortest = excess;
    for (const key of [HORIZON, 'dimension'].filter((name) => name in excess.point.logs))
      while (shortest.size > SHORT_RUN) {
        const { point, size } = shortest;
        const half = this.search.probe(withLog(point, key, point.logs[key] - Math.LN2), this.budget);
        if (!half || half.overall < clear || half.size >= size) break;
        shortest = half;
      }
    while (shortest.size > LONGEST_BLIND_RUN) {
      const earlier = this.earlierMaximum(shortest);
      if (!earlier || earlier.overall < clear || earlier.size >= shortest.size) break;
      shortest = earlier;
    }
    this.examined = this.search.measurements.length;
    return shortest;
  }

  /** Searches the neighborhood of a problem at the next shorter level of the horizon, where another may fail sooner. */
  private earlierMaximum(late: Measurement): Measurement | undefined {
    const direction = this.search.space.directions.find(({ key }) => key === HORIZON);
    const level = Math.ceil(Math.log2(late.testCase.parameters.T) / 2) - 1;
    if (!direction || level < 1 || this.isSolver) return undefined;
    const profile: Profile = { direction, isOptional: false, maxima: [late], runnersUp: [] };
    const levelBudget = { ...this.budget, evaluations: NEIGHBORS, work: NEIGHBORS * late.size, isGlobal: false };
    return this.search.extend(profile, level, levelBudget) ? profile.maxima.at(-1) : undefined;
  }

  private sizesOf(measurements: readonly Measurement[]): TestedSizes {
    const { space } = this.search;
    const largest = (size: (measurement: Measurement) => number): number =>
      measurements.reduce((most, measurement) => Math.max(most, size(measurement)), 0);
    const conditionNumber = largest(({ point }) => Math.round(Math.exp(point.logs['condition number'])) || 0);
    return {
      maxIterations: largest(({ testCase }) => testCase.parameters.T),
      maxDimension: largest(({ testCase }) => buildSetup(space.underTest, testCase.instance).problem!.dim),
      ...(conditionNumber > 0 && { maxConditionNumber: conditionNumber }),
    };
  }
}

function solverBudget(levelBudget: LevelBudget, { key }: Direction, level: number): LevelBudget {
  const { onHorizon, elsewhere } = OF_SOLVER;
  if (key === HORIZON) return { ...levelBudget, ...onHorizon, isGlobal: pow(4, level) <= elsewhere.longestRun };
  // Code may hide a constant with a unit, such as a threshold of 100 for clipping. That shows on most problems once the
  // distance is large enough, so a few points suffice.
  return { ...levelBudget, ...elsewhere, ...(key === 'distance' && { evaluations: levelBudget.evaluations }) };
}

/** Extrapolates a growing profile as a power. After an excess there is nothing to add, since that has had its test. */
function describeGrowth({ direction, maxima }: Profile): Pick<FarSearchResult, 'growth' | 'whyGrowing'> | undefined {
  if (maxima.length < 3 || maxima.some(({ overall }) => overall > 1)) return undefined;
  const [near, , far] = maxima.slice(-3);
  const isHorizon = direction.key === HORIZON;
  const sizeOf = (at: Measurement): number => (isHorizon ? at.testCase.parameters.T : sizeAt(direction, at));
  const size = sizeOf(far);
  const exponent = Math.log(far.value / near.value) / Math.log(size / sizeOf(near));
  if (!(exponent > 0 && exponent < Infinity)) return undefined;
  const name = isHorizon ? 'k' : direction.label();
  const failing = size * pow(far.ofBound, -1 / exponent);
  const whyGrowing =
    `measured/bound is ${formatNumber(far.ofBound, 2)} at ${name} = ${formatCount(Math.round(size))}, and still grows like ` +
    `${name.includes('/') ? `(${name})` : name}^${formatNumber(exponent, 2)}. ` +
    `At that rate the bound fails near ${name} = ${formatNumber(failing, 1)}`;
  const growth = { exponent, horizon: far.testCase.parameters.T, ratio: far.ofBound };
  return { whyGrowing, growth: isHorizon ? growth : { ...growth, variable: name } };
}

const withLog = (point: Point, key: string, log: number): Point => ({ ...point, logs: { ...point.logs, [key]: log } });

/**
 * Returns copies of a point that are farther in one direction: its coordinate is at the end of the range of each level.
 */
function pointsBeyond(point: Point, { key, sign }: Direction): Point[] {
  const coordinate = point.family.coordinates.find((coordinate) => coordinate.key === key);
  if (!coordinate) return [];
  return Array.from({ length: FARTHEST_LEVEL }, (_, i) => coordinate.range(i + 1)[sign > 0 ? 1 : 0])
    .filter((log) => sign * log > sign * point.logs[key])
    .map((log) => withLog(point, key, log));
}

/**
 * Tests whether to move one level farther: the ratio must have risen in the last move, and still be able to reach 1.
 */
function approachesBound(path: readonly Measurement[]): boolean {
  const [before, last] = path.slice(-2);
  if (!(last.overall > 1.001 * (2 * before.ofBound - before.overall)) || last.overall > 1 + FLOAT_MARGIN) return false;
  return mayReachBound(path);
}

/** Tests whether the ratio rises, and its increments do not shrink so fast that it will stay well below 1. */
function mayReachBound(maxima: readonly Measurement[]): boolean {
  if (maxima.length < 3) return maxima.length > 0;
  const [first, second, third] = maxima.slice(-3).map(({ ofBound }) => ofBound);
  if (!(third > 1.001 * second || third > 1.04 * first)) return false;
  const shrinking = (third - second) / (second - first);
  return !(shrinking >= 0 && shrinking < 0.5) || third + 3 * (third - second) > 1;
}
