/**
 * Looks for long runs that exceed a bound, by a race: successive halving on the horizon. One run of 256 iterations
 * screens each test case, the best ones run for 1,024, the best of those for 4,096, and so on. A test case whose
 * measured/bound is clearly above 1 is a suspect. It is shortened, and handed to the confirmation.
 *
 * Each limit of the hypotheses, such as beta → 1, gets a race of its own (`limits.ts`). There the depth, such as 1/(1 -
 * beta) = 32, 128, 512, takes the place of the horizon.
 */

import type * as fc from 'fast-check';
import { append } from '../../../common/arrays.ts';
import { plural } from '../../../common/layout.ts';
import { countWork, WORK_PER_SECOND, workDone, workLeft } from '../../../common/work.ts';
import { type Claim, isQualitativeLimit } from '../../../model/definitions/claim.ts';
import type { Effort } from '../../../model/simulation/effort.ts';
import type { LabeledTestCase } from '../../../model/simulation/run/testRunner.ts';
import { claimedHorizons } from '../../../model/simulation/setup/hypotheses.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { drawMany } from '../../../numerics/draws.ts';
import { pow } from '../../../numerics/pow.ts';
import { hash, type Stream, stream } from '../../../numerics/random.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { confirming } from '../verdict/budget.ts';
import { lengthenedCases } from './computations.ts';
import type { Limit } from './limits.ts';
import {
  itemAt,
  MUTATION_RATE,
  movePositions,
  type Positions,
  positionsArbitrary,
  type TestCaseSource,
} from './source.ts';
import { TinyProblems } from './tinyProblems.ts';
import { laterRatio, meanRatio, Screen, type Trial } from './trial.ts';

/** The fractions of the work for independent draws and for the neighbors of the best ones. Longer runs get the rest. */
const FRACTIONS = { draws: 0.25, neighbors: 0.35 };
/** The fraction of the work for the first horizon, in the race on the fields of scenarios. */
const FIRST_HORIZON = 0.8;
/** Each longer horizon gets at least this fraction of the remaining work. */
const FRACTION_PER_HORIZON = 0.4;
/** A thorough search of a limit keeps this fraction of its work for the ratios that grow. */
const RESERVE = 0.5;
/** The fractions of a limit's work for each depth. A depth at which the ratio has grown gets `growing` on top. */
const DEPTH_FRACTIONS = { first: 0.4, later: 0.2, growing: 0.8 };
/** A ratio grows toward a limit if four times the depth multiplies it by this factor. */
const GROWTH = 1.4;
/** The number of runs after which the lead of a test case is not put down to luck. */
const LEADER_RUNS = 12;
/** Near a limit, a run with four times the work ranks higher only if its ratio is larger by 23%. */
const COST_EXPONENT = 0.15;
/**
 * The least measured/bound of a suspect. A smaller one would need too many long runs, and is left to other searches.
 */
const CLEAR_RATIO = 1.1;
/** A suspect is shortened as long as measured/bound stays above this, or hardly falls. */
const LARGE_RATIO = 4;
/** Below this ratio, a run from the minimizer has moved by rounding errors only. */
const AT_REST = 1e-9;
/** The number of test cases in each group that get neighbors. */
const PARENTS = 3;
/** The limits on halving the horizon of a suspect once. An expensive suspect gets the work of `runs` runs. */
const SHORTENING = { attempts: 100, runs: 30, work: 0.5 * WORK_PER_SECOND };
/** A run with less work is confirmed in a fraction of a second. */
const CHEAP_RUN = 50_000;
/**
 * A suspect whose run takes more than `work` is shortened even if its ratio falls, down to `ratio`. High precision
 * confirms the ratio 1.5 with as many repetitions as the ratio 4, so halving the horizon halves the time.
 */
const COSTLY_RUN = { work: 10 * CHEAP_RUN, ratio: 1.5 };
/** The number of runs that may go into raising a smaller excess of such a run. */
const SHARPENING_RUNS = 250;
const WORK_PER_DRAW = 60_000;
/** A first run is aborted after this fraction of the work, but not before `least`. */
const FIRST_RUN = { fraction: 0.1, least: 0.02 * WORK_PER_SECOND };
/** The fraction of the work for a sampling computation, whose own code is only partly counted. */
const COMPUTATION_FRACTION = 0.5;
const BATCH_SIZE = 32;

export interface RaceOptions {
  readonly seed: number;
  readonly effort: Effort;
  readonly onProgress?: (detail: string) => void;
  /** Receives a description of a suspect, before the work of shortening and confirming it. */
  readonly onUnconfirmed?: (suspect: string) => void;
  /** The titles of the limits that are searched. Default: all. */
  readonly limits?: readonly string[];
  /** The ordinary test cases, which are lengthened if the theorem admits no tiny problem. */
  readonly pool: readonly LabeledTestCase[];
  /** Receives a test case that appears to violate a claim. Returns whether that claim needs no further suspects. */
  onSuspect(claim: number, testCase: TestCase): boolean;
  /** Receives the runs in which a claim's left side has underflowed, the cheapest first, for any horizon. */
  onUnderflow?(claim: number, underflowed: (T: number) => Iterable<TestCase>): void;
}

/** Tests whether a claim is an inequality about a run that can be lengthened. */
export function hasLongRuns({ theorem }: TheoremUnderTest, claim: Claim): boolean {
  const isInequality = claim.is === '<=' || claim.is === '>=';
  const isAboutLimit = claim.quantifier.kind === 'almost-surely' || isQualitativeLimit(claim);
  return theorem.hasIterations && isInequality && !isAboutLimit;
}

/** Screens test cases for some claims until the current budget is spent, and returns those to which a claim applied. */
export type Screening = (underTest: TheoremUnderTest, claims: readonly Claim[], options: RaceOptions) => Trial[];

export const raceOnHorizons: Screening = (underTest, claims, options) => {
  const { computation } = underTest.theorem;
  const raceOn = (source: TestCaseSource): Trial[] =>
    new Race(
      underTest,
      claims,
      source,
      options,
      (computation?.estimates ? COMPUTATION_FRACTION : 1) * workLeft(),
    ).run();
  const trials = computation ? [] : raceOn(new TinyProblems(underTest, claims));
  return trials.length === 0 && options.pool.length > 0 ? raceOn(lengthenedCases(underTest, options.pool)) : trials;
};

/**
 * Searches over the fields of a scenario, which are the numbers that its generator draws, such as the rank of a matrix.
 * The other races set only scales, such as the condition number, and most scenarios declare none.
 */
export const raceOnFields: Screening = (underTest, claims, options) =>
  new Race(underTest, claims, new TinyProblems(underTest, claims, 'fields'), options, workLeft()).climbFirst();

/** Divides the limits into two parts of about equal weights, unless there is only one. */
export function limitsInParts(
  underTest: TheoremUnderTest,
  claims: readonly Claim[],
): { limits?: string[]; fraction: number }[] {
  const limits = underTest.theorem.computation ? [] : new TinyProblems(underTest, claims, 'limits').limitsOfLongRuns();
  if (limits.length < 2) return [{ fraction: 1 }];
  const weightOf = (part: readonly Limit[]): number => part.reduce((sum, { weight }) => sum + weight, 0);
  const middle = limits.findIndex(({ weight }, i) => weightOf(limits.slice(0, i)) + weight / 2 > weightOf(limits) / 2);
  return [limits.slice(0, middle), limits.slice(middle)].map((part) => ({
    limits: part.map(({ title }) => title),
    fraction: weightOf(part) / weightOf(limits),
  }));
}

/** Runs one race for each limit. A brief search takes only the limits in which a size grows, such as the dimension. */
export const raceToLimits: Screening = (underTest, claims, options) => {
  if (underTest.theorem.computation) return [];
  const { isThorough } = options.effort;
  const tinyProblems = new TinyProblems(underTest, claims, 'limits');
  const limits = tinyProblems
    .limitsOfLongRuns()
    .filter(({ isSize, title }) => (isSize || isThorough) && (options.limits?.includes(title) ?? true));
  const openClaims = new Set(claims.keys());
  return limits.flatMap((limit, i) => {
    if (openClaims.size === 0) return [];
    options.onProgress?.(limit.title);
    const share = limit.weight / limits.slice(i).reduce((sum, { weight }) => sum + weight, 0);
    const work = share * (isThorough ? 1 - RESERVE : 1) * workLeft();
    return new Race(underTest, claims, tinyProblems.toward(limit), options, work, openClaims).follow(limit);
  });
};

/** Most tiny problems have their minimizer at 0, where a method that wrongly shrinks its iterates does no harm. */
export const screenDisplaced: Screening = (underTest, claims, options) => {
  if (underTest.theorem.computation) return [];
  return new Race(
    underTest,
    claims,
    new TinyProblems(underTest, claims, 'displaced'),
    options,
    workLeft(),
  ).screenOnly();
};

interface Contestant {
  readonly positions: Positions;
  /** The horizon for which the source built the test case, which may stop earlier. */
  readonly horizon: number;
  readonly trial: Trial;
  /** Near a limit the score is divided by this power of the run's work (`COST_EXPONENT`), which favors cheap runs. */
  readonly penalty: number;
}

const predictWork = ({ trial, horizon }: Contestant, T: number): number => (trial.work * T) / horizon;

/**
 * Where a run starts: at the minimizer with noise, at the minimizer without it, or elsewhere. Many bounds are attained
 * in one of these, say the ratio 0.99 for a tiny step size, and such test cases would crowd out a ratio of 0.5 that is
 * still rising in another. So each has its own ranking.
 */
const REGIMES = ['noise floor', 'deterministic floor', 'transient'] as const;

interface Group {
  readonly claim: number;
  /** Without one, all test cases compete by their mean ratios. */
  readonly regime?: (typeof REGIMES)[number];
}

function regimeOf({ isAtMinimizer, isRandom }: Trial): Group['regime'] {
  if (!isAtMinimizer) return 'transient';
  return isRandom ? 'noise floor' : 'deterministic floor';
}

/** Sorts the members of a group, the most promising first. Runs that rest at the minimizer are left out. */
function rank(contestants: readonly Contestant[], { claim, regime }: Group, isNearLimit = false): Contestant[] {
  // With a tiny step size nothing moves, so `gap_k <= gap_0` has a ratio near 1 that never exceeds 1. A run from
  // elsewhere than the minimizer is therefore ranked by how much its ratio has risen, and not by the ratio itself.
  const score = ({ trial, penalty }: Contestant): number => {
    if (!regime) return laterRatio(trial, claim);
    if (!isNearLimit) return regime === 'transient' ? trial.rises[claim] : meanRatio(trial, claim);
    return (regime === 'transient' ? trial.rises[claim] : laterRatio(trial, claim)) / penalty;
  };
  const least = regime === 'deterministic floor' ? AT_REST : Number.NEGATIVE_INFINITY;
  return contestants
    .filter(({ trial }) => !regime || regimeOf(trial) === regime)
    .map((contestant) => ({ contestant, value: score(contestant) }))
    .filter(({ value }) => value > least)
    .sort((a, b) => b.value - a.value)
    .map(({ contestant }) => contestant);
}

function leadingRatio(contestants: readonly Contestant[], group: Group): number {
  const [leader] = rank(contestants, group, true);
  return leader ? laterRatio(leader.trial, group.claim) : Number.NaN;
}

class Race {
  private readonly screen: Screen;
  private readonly random: Stream;
  private readonly arbitrary: fc.Arbitrary<Positions>;
  private readonly horizons: readonly number[];
  private readonly trials: Trial[] = [];
  private readonly seen = new Set<string>();
  private batch: Positions[] = [];
  private regimes: readonly Group['regime'][] = REGIMES;
  /** The count of work at the start, plus the work on suspects. */
  private origin = workDone();
  private readonly source: TestCaseSource;
  private readonly options: RaceOptions;
  private readonly work: number;
  /** The claims that still need suspects. Successive races share this set. */
  private readonly openClaims;

  constructor(
    underTest: TheoremUnderTest,
    claims: readonly Claim[],
    source: TestCaseSource,
    options: RaceOptions,
    work: number,
    openClaims = new Set(claims.keys()),
  ) {
    this.source = source;
    this.options = options;
    this.work = work;
    this.openClaims = openClaims;
    const seed = hash(options.seed, 'long runs', underTest.seedName);
    const [shortest, longest] = claimedHorizons(underTest.theorem);
    this.screen = new Screen(underTest, claims, seed);
    this.random = stream(seed, 'race');
    this.arbitrary = positionsArbitrary(source);
    this.horizons = [...new Set(source.horizons.map((T) => Math.min(longest, Math.max(shortest, T))))];
  }

  run(): Trial[] {
    const [first, ...later] = this.horizons;
    const explored = this.explore(first);
    let contestants = explored;
    for (const [i, T] of later.entries())
      contestants = this.promote(
        contestants,
        T,
        this.workLeft() * Math.max(FRACTION_PER_HORIZON, 1 / (later.length - i)),
      );
    for (const claim of this.openClaims) this.options.onUnderflow?.(claim, (T) => this.underflowed(explored, claim, T));
    return this.trials;
  }

  /** Spends most of the work at the first horizon, for a source whose test cases have many coordinates. */
  climbFirst(): Trial[] {
    // The parameters make all terms of the bound about equal (`balancedBound.ts`), so no kind of start attains it
    // trivially, and one ranking serves all.
    this.regimes = [undefined];
    const [first, ...later] = this.horizons;
    let contestants = this.startAt(first, FIRST_HORIZON);
    for (const [i, T] of later.entries())
      contestants = this.promote(contestants, T, this.workLeft() / (later.length - i), true);
    return this.trials;
  }

  private *underflowed(contestants: readonly Contestant[], claim: number, horizon: number): Generator<TestCase> {
    const T = Math.min(horizon, this.horizons.at(-1)!);
    const silent = contestants.filter(({ trial }) => !trial.isRandom && trial.underflowed.has(claim));
    for (const { positions } of silent.toSorted((a, b) => a.trial.work - b.trial.work)) {
      const testCase = this.build(positions, T);
      if (testCase) yield testCase;
    }
  }

  /** Spends all work on independent draws at the first horizon, which is the best way to find a gross error. */
  screenOnly(): Trial[] {
    while (this.workLeft() > 0) this.enter(this.draw(), this.horizons[0], FIRST_RUN.least);
    return this.trials;
  }

  /**
   * Runs a local search at each depth of a limit, such as 1/(1 - beta) = 32, 128 and 512, from the best test cases of
   * the previous depth. A thorough search gives extra work to a group whose ratio has grown by the factor `GROWTH`,
   * however small that ratio is.
   */
  follow({ parameter }: Limit): Trial[] {
    const [first, ...later] = this.source.horizons;
    let contestants = this.startAt(first, DEPTH_FRACTIONS.first);
    for (const depth of later) {
      // Each depth has its own budget.
      this.origin = workDone();
      const earlier = contestants;
      contestants = this.promote(earlier, depth, (DEPTH_FRACTIONS.later / 2) * this.work, true);
      this.climb(contestants, depth, this.workLeft() - (1 - DEPTH_FRACTIONS.later) * this.work);
      const growing = this.groups().filter(
        (group) => leadingRatio(contestants, group) > GROWTH * leadingRatio(earlier, group),
      );
      // At the last depth the runs are too long for further climbing.
      if (!this.options.effort.isThorough || depth === later.at(-1)) continue;
      if (growing.length > 0) this.climb(contestants, depth, DEPTH_FRACTIONS.growing * this.work, growing);
      // The best test cases may have the ratio 1 only because they attain a true term of the bound. A false term stands
      // out more at this depth than at the first, so the search starts afresh.
      else if (parameter && depth === later[0]) append(contestants, this.startAt(depth, DEPTH_FRACTIONS.growing));
    }
    return this.trials;
  }

  /** Spends half of a fraction of the work on independent draws, and half on climbing from them. */
  private startAt(depth: number, fraction: number): Contestant[] {
    const contestants: Contestant[] = [];
    this.origin = workDone();
    while (this.workLeft() > (1 - fraction / 2) * this.work)
      append(contestants, this.enter(this.draw(), depth, FIRST_RUN.least));
    this.climb(contestants, depth, (fraction / 2) * this.work);
    return contestants;
  }

  /**
   * Adds neighbors of the best test case in each group. If that has noise, it is also run again, up to `LEADER_RUNS`
   * times, so that one lucky run cannot keep it ahead.
   */
  private climb(contestants: Contestant[], depth: number, work: number, groups = this.groups()): void {
    const advance = (group: Group): boolean => {
      const [leader] = rank(contestants, group, true);
      if (!leader) return false;
      const { trial, positions } = leader;
      const maxWork = Math.max(FIRST_RUN.least, 5 * trial.work);
      const isRepeated = trial.isRandom && trial.ratios.length < LEADER_RUNS && this.screen.addRun(trial, maxWork);
      if (isRepeated) this.examine(leader);
      if (!isRepeated || rank(contestants, group, true)[0] === leader)
        append(contestants, this.enter(movePositions(positions, this.random), depth, maxWork));
      return true;
    };
    this.divideAmongGroups(work, advance, groups);
  }

  private groups(): Group[] {
    return this.regimes.flatMap((regime) => [...this.openClaims].map((claim) => ({ claim, regime })));
  }

  private workLeft(): number {
    return this.openClaims.size > 0 && workLeft() > 0 ? this.origin + this.work - workDone() : 0;
  }

  private draw(): Positions {
    if (this.batch.length === 0) this.batch = drawMany(this.arbitrary, this.random.index(2 ** 30), BATCH_SIZE);
    return this.batch.pop()!;
  }

  /** Screens independent test cases, and then neighbors of the best ones. */
  private explore(T: number): Contestant[] {
    const contestants: Contestant[] = [];
    const enter = (positions: Positions): void => {
      append(contestants, this.enter(positions, T, Math.max(FIRST_RUN.least, FIRST_RUN.fraction * this.work)));
    };
    while (this.workLeft() > (1 - FRACTIONS.draws) * this.work) enter(this.draw());
    this.divideAmongGroups(FRACTIONS.neighbors * this.work, (group) => {
      const parent = itemAt(rank(contestants, group).slice(0, PARENTS), this.random.uniform() ** 2);
      if (parent) enter(this.mutate(parent.positions));
      return parent !== undefined;
    });
    return contestants;
  }

  private mutate(positions: Positions): Positions {
    const changes = Object.entries(this.draw()).filter(() => this.random.uniform() < MUTATION_RATE);
    return { ...positions, ...Object.fromEntries(changes) };
  }

  /** Runs the best test cases for a longer horizon. */
  private promote(contestants: readonly Contestant[], T: number, work: number, isNearLimit = false): Contestant[] {
    const maxWork = Math.min(isNearLimit ? this.work / 2 : 2 * work, this.workLeft());
    const waiting = new Set(contestants.filter((contestant) => predictWork(contestant, T) < maxWork));
    const promoted: Contestant[] = [];
    this.divideAmongGroups(work, (group) => {
      const [best] = rank([...waiting], group, isNearLimit);
      if (best) append(promoted, this.enter(best.positions, T, maxWork));
      return waiting.delete(best);
    });
    return promoted;
  }

  /** Always advances the group that has had the least work. A group drops out when `advance` returns false. */
  private divideAmongGroups(work: number, advance: (group: Group) => boolean, groups = this.groups()): void {
    const reserve = Math.max(0, this.workLeft() - work);
    const queue = groups.map((group) => ({ ...group, spent: 0 }));
    while (queue.length > 0 && this.workLeft() > reserve) {
      const [group] = queue.sort((a, b) => a.spent - b.spent);
      const before = this.workLeft();
      if (!this.openClaims.has(group.claim) || !advance(group)) queue.shift();
      group.spent += before - this.workLeft();
    }
  }

  private build(positions: Positions, T: number): TestCase | undefined {
    countWork(WORK_PER_DRAW);
    return attemptFarOut(() => this.source.build(positions, T));
  }

  /** Screens a test case, unless it is inadmissible or a repetition. */
  private enter(positions: Positions, T: number, maxWork: number): Contestant[] {
    const testCase = this.build(positions, T);
    const key = JSON.stringify(testCase);
    if (!testCase || this.seen.has(key)) return [];
    this.seen.add(key);
    const trial = this.screen.start(testCase, maxWork);
    if (!trial) return [];
    if (!trial.ratios[0].every(Number.isNaN)) this.trials.push(trial);
    const contestant = { positions, horizon: T, trial, penalty: pow(trial.work, COST_EXPONENT) };
    this.examine(contestant);
    return [contestant];
  }

  private examine(contestant: Contestant): void {
    for (const claim of this.openClaims)
      if (this.screen.exceeds(contestant.trial, claim, CLEAR_RATIO, this.workLeft() / 2))
        this.report(contestant, claim);
  }

  private report(suspect: Contestant, claim: number): void {
    const before = workDone();
    const { instance, parameters } = suspect.trial.testCase;
    const ratio = meanRatio(suspect.trial, claim).toPrecision(2);
    const place = `${plural(parameters.T, 'iteration')} on ${scenarioLabel(instance)}`;
    this.options.onUnconfirmed?.(`measured/bound is about ${Number(ratio)} after ${place}`);
    const cheapest = confirming(this.options.effort, () => this.sharpen(this.shorten(suspect, claim), claim));
    if (this.options.onSuspect(claim, cheapest.trial.testCase)) this.openClaims.delete(claim);
    this.origin += workDone() - before;
  }

  private isCostly({ trial }: Contestant): boolean {
    const { isOfUser, isThorough } = this.options.effort;
    return isOfUser && isThorough && trial.work > COSTLY_RUN.work;
  }

  /** Climbs to a larger excess, since a mean that exceeds its bound by 10% needs a thousand runs to be confirmed. */
  private sharpen(suspect: Contestant, claim: number): Contestant {
    if (!this.isCostly(suspect) || suspect.trial.ratios.length === 1) return suspect;
    const end = workDone() + Math.min(SHARPENING_RUNS * suspect.trial.work, workLeft() / 4);
    let best = suspect;
    while (workDone() < end && meanRatio(best.trial, claim) < COSTLY_RUN.ratio) {
      const positions = movePositions(best.positions, this.random);
      const neighbor = this.build(positions, suspect.horizon);
      const isNew = neighbor && JSON.stringify(neighbor) !== JSON.stringify(best.trial.testCase);
      const trial = isNew && this.screen.start(neighbor, 2 * suspect.trial.work);
      if (trial && this.screen.exceeds(trial, claim, meanRatio(best.trial, claim), 0))
        best = { ...best, positions, trial };
    }
    return best;
  }

  /** Halves the horizon while the excess stays large, since a run in high precision is hundreds of times slower. */
  private shorten(suspect: Contestant, claim: number): Contestant {
    const threshold = Math.max(CLEAR_RATIO, Math.min(LARGE_RATIO, pow(meanRatio(suspect.trial, claim), 0.7)));
    let shortest = suspect;
    for (;;) {
      const half = this.halve(
        shortest,
        claim,
        this.isCostly(shortest) ? Math.min(threshold, COSTLY_RUN.ratio) : threshold,
      );
      if (!half) return shortest;
      shortest = half;
    }
  }

  /** Looks for an excess at half the horizon. If the run is expensive, it also climbs through the neighbors. */
  private halve(suspect: Contestant, claim: number, threshold: number): Contestant | undefined {
    const { work } = suspect.trial;
    const T = Math.floor(suspect.horizon / 2);
    const attempts = work > CHEAP_RUN ? SHORTENING.attempts : 1;
    const end = workDone() + Math.max(SHORTENING.work, SHORTENING.runs * work);
    let best = { positions: suspect.positions, ratio: 0 };
    for (let attempt = 0; attempt < attempts && T > 0 && workDone() < end; attempt++) {
      const positions = attempt === 0 ? best.positions : this.mutate(best.positions);
      const shorter = this.build(positions, T);
      const trial = shorter && this.screen.start(shorter, work);
      if (!trial) continue;
      if (this.screen.exceeds(trial, claim, threshold, 8 * work)) return { ...suspect, positions, horizon: T, trial };
      if (meanRatio(trial, claim) > best.ratio) best = { positions, ratio: meanRatio(trial, claim) };
    }
    return undefined;
  }
}
