/**
 * The adversarial search for counterexamples: maximizes the ratio measured/bound over instances and parameters.
 *
 * Take gradient descent with step size 1/L, and the claim `gap <= L*D^2/(c*k + 2)`, which is true for c = 4. Start
 * `search` at one test case, the Huber function with L = 1, kink = 0.1, x_0 = 1 and T = 1, with a budget of 40:
 *
 *     c      ratio at the start    result for this claim    ratio       at k    kink/|x_0|
 *     4      0.51                  `highest`                0.999997    27      0.0182
 *     5      0.595                 `refuted`                1.146       1       0.378
 *
 * `highest` has the largest ratio at k > 0 that is not a violation, and `refuted` a violation that `confirm.ts` has
 * confirmed, which ends the search for that claim. An excess that cannot be decided goes to `open`.
 *
 * Independent random draws rarely come this close: the bound is attained at k > 0 only if kink/|x_0| = 1/(2*k + 1).
 * So the search is local. A "climber" keeps the best test case so far, changes it at random, and accepts the change
 * unless the ratio falls. One climber is not enough, because a ratio near 1 may only mean that nothing moves.
 * So each combination of scenarios, such as `convex/huber` with one kind of noise, is a "niche" with its own climbers.
 * They compete by successive halving: rounds of equal work have, for example, 20, 10, 5 and 3 climbers.
 *
 * Budgets are in typical test cases (`WORK_PER_TEST_CASE`). Below `MIN_WIDE_WORK`, as above, the search stays in the
 * scenarios of the given test cases. From there on it also draws test cases from the other scenarios, runs longer, and
 * refines the best test cases by gradient ascent.
 */

import { append, maxOf } from '../../../common/arrays.ts';
import { countWork, isOutOfWork, WORK_PER_TEST_CASE } from '../../../common/work.ts';
import { type Claim, isQualitativeLimit } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import { withLargestSizes } from '../../../model/problems/edgeCases.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import { chooseCombinations } from '../../../model/simulation/cases/chooseScenarios.ts';
import { drawTestCase, type ScenarioCombination } from '../../../model/simulation/cases/generateTestCase.ts';
import {
  scenarioCombinations,
  supplementaryCombinations,
} from '../../../model/simulation/cases/scenarioCombinations.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { claimedHorizons } from '../../../model/simulation/setup/hypotheses.ts';
import { scenarioNamed } from '../../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { hash, type Stream, stream } from '../../../numerics/random.ts';
import { attempt } from '../proposals/attempt.ts';
import { degenerateTestCase, perturbTestCase } from '../proposals/perturbTestCase.ts';
import type { TestedSizes } from '../verdict/verdict.ts';
import { type AscentObjective, ascend } from './ascent.ts';
import { type RatioReached, SearchObjective, type Target } from './searchObjective.ts';

/** The results of the search, by the index of the claim. */
export interface Searched extends Pick<SearchObjective, 'highest' | 'refuted' | 'open' | 'brokenRuns'> {
  /** The names of the combinations of scenarios that were tried. */
  readonly families: ReadonlySet<string>;
  readonly testCaseCount: number;
  readonly sizes: TestedSizes;
  /** The largest ratio in the late iterations, beyond the geometric middle of the range of horizons. */
  readonly lateRatios: ReadonlyMap<number, number>;
}

export type StartingPoint = LabeledTestCase & { readonly scores?: readonly RatioReached[] };

export interface SearchOptions {
  /** The planned work. The current budget of the check may end the search earlier. */
  readonly work: number;
  /**
   * The test cases to start from. Those without scores use the cache of the given runner, on top of the planned work.
   */
  readonly seen?: readonly StartingPoint[];
  /** The number of this search among several on the same theorem. Each round has its own random numbers. */
  readonly round?: number;
  /**
   * Restricts the search to every second combination of scenarios. The two halves are independent, so two threads can
   * share them.
   */
  readonly half?: 0 | 1;
  /** Receives the number of test cases so far, at regular intervals. */
  readonly onProgress?: (testCases: number) => void;
}

/** With at least this budget, the search explores all combinations of scenarios. */
export const MIN_WIDE_WORK = 400;
/** The fraction of the budget for that exploration. */
const EXPLORATION_FRACTION = 0.3;
/**
 * The kinds of test cases in the exploration, which are used in turn: their horizon, and whether they are degenerate.
 */
const EXPLORATIONS = [
  { steps: 'any', degenerate: false },
  { steps: 'most', degenerate: true },
  { steps: 'any', degenerate: true },
  { steps: 'fewest', degenerate: true },
  { steps: 'most', degenerate: false },
  { steps: 'any', degenerate: true },
] as const;
/** The maximum number of combinations of scenarios. */
const MAX_COMBINATIONS = 120;
/** If there are fewer combinations than this, each gets several niches. */
const MIN_NICHES = 12;
/**
 * The work for one test case: the run is shortened to a fraction of the budget, or to `least`, and is aborted at a
 * multiple of that. Large data would otherwise use all of the budget.
 */
const ONE_TEST_CASE = { fraction: 0.01, least: 2, abortFactor: 8 };
/**
 * If the claim is for all horizons, the longest one is multiplied by this factor: `averaged` if the claim needs many
 * runs.
 */
const HORIZON_FACTOR = { alone: 10, averaged: 3 } as const;
/** The work of testing sampled candidates, relative to that of the local search. */
const SAMPLING_FRACTION = 0.3;
/** The minimum work of a local search before it is compared with others. */
const MIN_CLIMB_WORK = 10;
/**
 * The probabilities of the moves other than a perturbation: a new test case, a degenerate one, and twice the horizon.
 */
const RESTART = 0.15;
const DEGENERATE = 0.2;
const DOUBLE_HORIZON = 0.1;
/** The size of a perturbation, and its factors after a success and a failure. Below `min` it starts again. */
const RADIUS = { initial: 0.3, min: 2e-3, max: 0.5, growth: 1.5, decay: 0.93 };
/** Ratios that differ by less than this fraction are equal. */
const TIE_TOLERANCE = 1e-9;
/** The work that is counted for a move, and for a draw, that gives no admissible test case. */
const REJECTION_WORK = { move: 0.2 * WORK_PER_TEST_CASE, draw: WORK_PER_TEST_CASE };
/** Starting a run takes about as much work as this many iterations. */
const START_ITERATIONS = 20;
/**
 * Scenarios that the theorem's conditions have excluded this often, and always, are given up. Each draw builds up to
 * 200 problems.
 */
const MAX_FAILED_DRAWS = 2;
/** The number of test cases between two progress reports. */
const PROGRESS_INTERVAL = 100;

/** The fraction of the work for the final gradient ascent, and the number of climbers that it refines. */
const ASCENT_FRACTION = 0.2;
const ASCENT_STARTS = 3;
/**
 * The work of a first ascent, which is part of the exploration. With few variables it often ends the search at once.
 */
const FIRST_ASCENT_FRACTION = 0.04;
/**
 * A run is lengthened to at most `LENGTHENING` times the longest horizon, as long as four times the steps raise the
 * ratio by the factor `MIN_GAIN`.
 */
const LENGTHENING = 16;
const MIN_GAIN = 1.001;

/**
 * The number of test cases from each supplementary scenario, and their largest fraction of the work. Their runs start
 * short, because their iterations are expensive and their effects show early.
 */
const SUPPLEMENTARY = { draws: 40, fraction: 0.2, horizon: 10 };

const isSupplementary = ({ parts }: ScenarioCombination): boolean => parts.some(([, , { supplements }]) => supplements);

/** A combination of scenarios that is searched separately from the others. */
interface Niche {
  readonly name: string;
  readonly combination?: ScenarioCombination;
  /** The counted work of one iteration, in its latest test case. */
  workPerIteration?: number;
}

/**
 * The state of one local search: the best test case of a niche for one claim. Early and late iterations have separate
 * searches, because a violation that appears late rarely beats the ratio that one iteration attains.
 */
interface Climber {
  readonly niche: Niche;
  readonly claim: number;
  readonly late: boolean;
  ratio: number;
  testCase: TestCase;
  /** Whether `ratio` is a sample mean, which is too noisy to differentiate. */
  isSampled?: boolean;
  radius: number;
}

/**
 * Selects the claims to search. The ratio of an equality gives no direction, so equalities are included only on
 * request.
 */
export function targets(claims: readonly Claim[], withEqualities = false): Target[] {
  const isTarget = ({ is, expected }: Claim): boolean =>
    expected === 'holds' && is !== '<=>' && (is !== '=' || withEqualities);
  return claims.flatMap((claim, index) => (isTarget(claim) && !isQualitativeLimit(claim) ? [{ index, claim }] : []));
}

/**
 * Maximizes measured/bound for some claims, and confirms violations.
 *
 * Every combination of scenarios gets its own local search first, since a ratio near 1 may only mean that nothing
 * moves. Then the better half continues with the same total budget, and so on: successive halving (Jamieson and
 * Talwalkar, 2016). The result depends only on the seed.
 */
export function search(runner: TestRunner, claims: readonly Target[], options: SearchOptions): Searched {
  return new Search(runner, claims, options).run();
}

/** Compares the runs that the runner has cached, so that the halves of a wide search need not repeat them. */
export function scoreStartingPoints(
  runner: TestRunner,
  claims: readonly Target[],
  pool: readonly LabeledTestCase[],
): StartingPoint[] {
  const middle = middleIteration(withLongerHorizons(runner.underTest.theorem));
  const objective = new SearchObjective(runner, claims, {
    work: 0,
    middle,
    samples: false,
    random: stream(runner.seed, 'starts'),
  });
  return pool.map((entry) => ({ ...entry, scores: isOutOfWork() ? [] : objective.score(entry) }));
}

/** Iterations beyond the geometric middle of the horizons count as late. */
const middleIteration = ({ method, horizon: [low, high] }: Theorem): number =>
  method && high > low + 2 ? Math.sqrt(Math.max(1, low) * high) : Number.POSITIVE_INFINITY;

class Search {
  private readonly runner: TestRunner;
  private readonly objective: SearchObjective;
  private readonly random: Stream;
  private readonly seed: number;
  private readonly niches: Niche[] = [];
  private readonly climbers: Climber[] = [];
  /**
   * For each combination of scenarios and range of horizons: the number of failed draws, or -Infinity after a success.
   */
  private readonly failedDraws = new Map<string, number>();
  /** The work to which one test case is shortened. */
  private readonly maxWork: number;
  /** The names of the combinations that are left to the other half. */
  private readonly omitted = new Set<string>();
  private generatedCount = 0;
  private testCaseCount = 0;
  private readonly sizes = { maxIterations: 0, maxDimension: 0, maxIntegers: {} as Record<string, number> };
  private readonly callerRunner: TestRunner;
  private readonly claims: readonly Target[];
  private readonly options: SearchOptions;

  constructor(callerRunner: TestRunner, claims: readonly Target[], options: SearchOptions) {
    this.callerRunner = callerRunner;
    this.claims = claims;
    this.options = options;
    const { underTest, seed, effort } = callerRunner;
    const { work, round = 0, half } = options;
    const isWide = work >= MIN_WIDE_WORK;
    const theorem = isWide ? withLongerHorizons(underTest.theorem) : underTest.theorem;
    this.runner = new TestRunner({ ...underTest, theorem }, seed, effort);
    this.seed = hash(seed, 'search', half === undefined ? round : `${round}, half ${half}`);
    this.random = stream(this.seed, underTest.seedName);
    this.maxWork = Math.max(ONE_TEST_CASE.least, ONE_TEST_CASE.fraction * work * (half === undefined ? 1 : 2));
    // The shortest run, and a run that is lengthened on purpose, cannot be shortened.
    const limit = Math.max(ONE_TEST_CASE.abortFactor * this.maxWork, ASCENT_FRACTION * work);
    this.objective = new SearchObjective(this.runner, claims, {
      work,
      limit,
      middle: middleIteration(theorem),
      samples: isWide,
      random: this.random,
    });
    if (isWide) this.createNiches();
  }

  /** Chooses the combinations of scenarios to explore, and repeats them until there are enough niches. */
  private createNiches(): void {
    const { underTest, seed } = this.callerRunner;
    const { half } = this.options;
    const ordinary = chooseCombinations(underTest, scenarioCombinations(underTest), MAX_COMBINATIONS, seed);
    const supplementary = supplementaryCombinations(underTest, seed).filter(
      ({ name }) => !ordinary.some((combination) => combination.name === name),
    );
    const all = [...ordinary, ...supplementary];
    // If there are few combinations, both halves search all of them.
    const chosen = half === undefined || all.length < MIN_NICHES ? all : all.filter((_, i) => i % 2 === half);
    for (const combination of all) if (!chosen.includes(combination)) this.omitted.add(combination.name);
    const minNiches = half === undefined ? MIN_NICHES : MIN_NICHES / 2;
    for (let copies = 0; copies * chosen.length < minNiches; copies++)
      append(
        this.niches,
        chosen.map((combination) => ({ name: combination.name, combination })),
      );
  }

  run(): Searched {
    const { work } = this.options;
    const isWide = work >= MIN_WIDE_WORK;
    // Exploration: find a starting point for the climbers of each niche.
    this.evaluateStartingPoints();
    const end = this.objective.spent + work;
    this.exploreSupplementary();
    const explorationEnd = this.objective.spent + EXPLORATION_FRACTION * work;
    if (isWide) this.refineByAscent(FIRST_ASCENT_FRACTION * work);
    this.exploreUntil(explorationEnd);
    // Local search: random moves with the rest of the budget, then gradient ascent from the best results.
    this.climbWithSuccessiveHalving(end - this.objective.spent - (isWide ? ASCENT_FRACTION * work : 0));
    if (isWide) this.refineByAscent(ASCENT_FRACTION * work);
    return this.results();
  }

  /** Starts climbers at the test cases of earlier stages. */
  private evaluateStartingPoints(): void {
    const { seen = [] } = this.options;
    const examples = seen.filter(({ scenario }) => !this.omitted.has(scenario));
    for (const { scenario, testCase, scores } of examples)
      if (!isOutOfWork())
        this.accept(this.nicheNamed(scenario), testCase, scores ?? this.objective.measure(testCase, this.callerRunner));
    // At the shortest horizon, the sample paths may be few enough for an exact expectation.
    if (this.climbers.length > 0) return;
    for (const { scenario, testCase } of examples.slice(0, MIN_NICHES))
      if (testCase.parameters.T > this.minHorizon)
        this.evaluate(this.nicheNamed(scenario), withHorizon(testCase, this.minHorizon));
  }

  /** Runs the local searches in rounds of equal work. Each round keeps the better half of the climbers. */
  private climbWithSuccessiveHalving(work: number): void {
    const affordableClimbers = Math.ceil(work / MIN_CLIMB_WORK / 2);
    const rounds = halvingSchedule(Math.min(this.climbers.length, affordableClimbers));
    const isSampled = this.climbers.some((climber) => climber.isSampled);
    const workPerRound = work / rounds.length / (isSampled ? 1 + SAMPLING_FRACTION : 1);
    for (const count of rounds) {
      const climbing = this.bestClimbers(count);
      // Each gets equal work, not equally many moves: short or deterministic runs are cheap.
      for (const climber of climbing) {
        const until = this.objective.spent + workPerRound / climbing.length;
        while (!this.objective.refuted.has(climber.claim) && !this.isOver(until)) this.climb(climber);
      }
      this.objective.testCandidates(SAMPLING_FRACTION * workPerRound);
    }
  }

  private results(): Searched {
    const { highest, refuted, open, brokenRuns } = this.objective;
    const families = new Set(this.niches.map(({ name }) => name));
    const late = this.climbers.filter((climber) => climber.late).sort((a, b) => a.ratio - b.ratio);
    const lateRatios = new Map(late.map(({ claim, ratio }) => [claim, ratio]));
    const { testCaseCount, sizes } = this;
    return { highest, refuted, open, brokenRuns, lateRatios, families, testCaseCount, sizes };
  }

  private exploreUntil(explorationEnd: number): void {
    // With few combinations this loops many times, which finds claims that fail at one end of a range only.
    const explorable = this.niches.filter(({ combination }) => combination);
    while (explorable.length > 0 && !this.isOver(explorationEnd))
      for (const explore of EXPLORATIONS)
        for (const niche of explorable) if (!this.isOver(explorationEnd)) this.explore(niche, explore);
  }

  /** Draws many test cases from the supplementary scenarios, which are expensive and serve only certain assumptions. */
  private exploreSupplementary(): void {
    const { spent } = this.objective;
    const niches = this.niches.filter(({ combination }) => combination && isSupplementary(combination));
    const end = spent + SUPPLEMENTARY.fraction * this.options.work;
    for (let round = 0; round < SUPPLEMENTARY.draws; round++)
      for (const niche of niches) if (!this.isOver(end)) this.explore(niche, { steps: 'most', degenerate: false });
    if (niches.length > 0) this.objective.testCandidates(SAMPLING_FRACTION * (this.objective.spent - spent));
  }

  /** Improves the best test cases by gradient ascent, and lengthens their runs while that raises the ratio. */
  private refineByAscent(work: number): void {
    const end = this.objective.spent + work;
    // Start from the best climbers whose ratio is not a sample mean.
    const best = this.bestClimbers(this.climbers.length)
      .filter(({ isSampled }) => !isSampled)
      .slice(0, ASCENT_STARTS);
    const starts = best.flatMap((climber) => [climber, ...this.withLongestLists(climber)]);
    for (const [i, { claim, late, testCase }] of starts.entries()) {
      // Each start may use half of the remaining work, and the last one all of it.
      const until = this.objective.spent + (end - this.objective.spent) / Math.min(2, starts.length - i);
      const ascentObjective: AscentObjective = {
        ratioOf: (testCase) => {
          this.recordTestCase(testCase);
          return this.objective
            .measure(testCase)
            .find((score) => score.claim === claim && score.late === late && !score.isSampled)?.ratio;
        },
        canAfford: (evaluations) =>
          !this.objective.refuted.has(claim) && !this.isOver(until - evaluations * this.objective.latestWork),
      };
      // Ascent and lengthening alternate: a start closer to an unstable point pays off only in a longer run, and vice
      // versa.
      for (let next: TestCase | undefined = testCase; next;) {
        const improved = ascend(this.runner.underTest, next, ascentObjective);
        const longer: TestCase = late ? this.lengthenRun(improved, ascentObjective) : improved;
        next = longer === improved ? undefined : longer;
      }
    }
  }

  /**
   * Returns a copy of a climber whose data arrays have their largest sizes. An inequality about arrays is often false
   * only for long ones, where a random search is weakest.
   */
  private withLongestLists(climber: Climber): Climber[] {
    const { underTest } = this.runner;
    const { instance, parameters } = climber.testCase;
    if (!underTest.theorem.instance) return [];
    const testCase = {
      instance: { ...instance, own: withLargestSizes(underTest.theorem.instance.form, instance.own) },
      parameters,
    };
    return attempt(() => admissible(underTest, testCase)) ? [{ ...climber, testCase }] : [];
  }

  /** Quadruples the horizon as long as that raises the ratio. Returns `start` itself if it never does. */
  private lengthenRun(start: TestCase, { ratioOf, canAfford }: AscentObjective): TestCase {
    const { underTest } = this.runner;
    const longest = extendedHorizon(underTest.theorem, LENGTHENING);
    let best = start;
    let ratio = ratioOf(start) ?? 0;
    while (best.parameters.T < longest) {
      const next = withHorizon(best, Math.min(longest, 4 * best.parameters.T));
      const nextRatio = attempt(() =>
        admissible(underTest, next) && canAfford(next.parameters.T / best.parameters.T) ? ratioOf(next) : undefined,
      );
      if (!(nextRatio !== undefined && nextRatio > MIN_GAIN * ratio)) break;
      best = next;
      ratio = nextRatio;
    }
    return best;
  }

  /** Counts a test case, and records the largest sizes that were tested. */
  private recordTestCase({ instance, parameters }: TestCase): void {
    const { underTest } = this.runner;
    const { sizes } = this;
    this.testCaseCount++;
    if (this.testCaseCount % PROGRESS_INTERVAL === 0) this.options.onProgress?.(this.testCaseCount);
    sizes.maxIterations = Math.max(sizes.maxIterations, parameters.T ?? 0);
    const setup = attempt(() => buildSetup(underTest, instance));
    const { counts } = underTest.theorem;
    for (const [name, value] of Object.entries(counts?.(instance.own) ?? {}))
      sizes.maxIntegers[name] = Math.max(value, sizes.maxIntegers[name] ?? value);
    const arrayLengths = Object.values(counts ? {} : Object(instance.own)).map((field) =>
      Array.isArray(field) ? field.length : 0,
    );
    sizes.maxDimension = Math.max(sizes.maxDimension, setup?.problem?.dim ?? 0, maxOf(arrayLengths));
  }

  private get minHorizon(): number {
    return Math.max(1, this.runner.underTest.theorem.horizon[0]);
  }

  private isOver(work: number): boolean {
    return this.objective.spent >= work || this.objective.refuted.size === this.claims.length || isOutOfWork();
  }

  private nicheNamed(name: string): Niche {
    const found = this.niches.find((niche) => niche.name === name) ?? { name };
    if (!this.niches.includes(found)) this.niches.push(found);
    return found;
  }

  /**
   * Takes the best climbers from each group in turn. Ratios of different claims, of early and late iterations, and of
   * noisy and noise-free runs are not comparable.
   */
  private bestClimbers(count: number): Climber[] {
    const groups = Map.groupBy(
      this.climbers.toSorted((a, b) => b.ratio - a.ratio),
      ({ claim, late, testCase }) => [claim, late, hasTrivialComponent(this.runner, testCase)].join(),
    );
    const all = [...groups.values()];
    const longest = Math.max(0, maxOf(all.map(({ length }) => length)));
    return Array.from({ length: longest }, (_, i) => all.flatMap((group) => group[i] ?? []))
      .flat()
      .slice(0, count);
  }

  private explore(niche: Niche, { steps, degenerate }: (typeof EXPLORATIONS)[number]): void {
    const [low, high] = this.runner.underTest.theorem.horizon;
    const horizons = { any: undefined, fewest: [low, low], most: [high, high] } as const;
    const generated = this.draw(niche, horizons[steps]);
    const testCase = generated && degenerate ? (this.degenerate(generated) ?? generated) : generated;
    if (testCase) this.evaluate(niche, testCase);
    else countWork(REJECTION_WORK.draw);
  }

  private draw({ combination }: Niche, horizon?: readonly [number, number]): TestCase | undefined {
    if (!combination) return undefined;
    const { underTest } = this.runner;
    const longest = isSupplementary(combination)
      ? Math.max(this.minHorizon, SUPPLEMENTARY.horizon)
      : Number.POSITIVE_INFINITY;
    const [low, high] = (horizon ?? underTest.theorem.horizon).map((steps) => Math.min(steps, longest));
    const key = `${combination.name} ${low} ${high}`;
    const index = this.generatedCount++;
    const failures = this.failedDraws.get(key) ?? 0;
    if (failures >= MAX_FAILED_DRAWS) return undefined;
    const testCase = attempt(() => drawTestCase(underTest, combination, this.seed, index, [low, high]));
    this.failedDraws.set(key, testCase ? -Infinity : failures + 1);
    return testCase;
  }

  private degenerate(testCase: TestCase): TestCase | undefined {
    return attempt(() => degenerateTestCase(this.runner.underTest, testCase, this.random));
  }

  /** Makes one move. The radius of the perturbations grows after a success and shrinks after a failure. */
  private climb(climber: Climber): void {
    const { niche, testCase, ratio, radius } = climber;
    const move = this.random.uniform();
    const isPerturbation = move >= RESTART + DEGENERATE + DOUBLE_HORIZON;
    let next: TestCase | undefined;
    if (isPerturbation) next = perturbTestCase(this.runner.underTest, testCase, this.random, radius);
    else if (move < RESTART) next = this.draw(niche);
    else if (move < RESTART + DEGENERATE) next = this.degenerate(testCase);
    else next = this.doubleHorizon(testCase);
    if (next) this.evaluate(niche, next);
    else countWork(REJECTION_WORK.move);
    if (isPerturbation) climber.radius = adaptRadius(radius, climber.ratio > ratio);
  }

  /** Doubles the horizon: a method that has stalled falls further behind its bound. */
  private doubleHorizon(testCase: TestCase): TestCase | undefined {
    const [, maxHorizon] = this.runner.underTest.theorem.horizon;
    const { T } = testCase.parameters;
    if (T === undefined || T >= maxHorizon) return undefined;
    const longer = withHorizon(testCase, Math.min(maxHorizon, 2 * T));
    return attempt(() => (admissible(this.runner.underTest, longer) ? longer : undefined));
  }

  private evaluate(niche: Niche, generated: TestCase): void {
    const testCase = this.shortenToBudget(niche, generated);
    this.recordTestCase(testCase);
    this.accept(niche, testCase, this.objective.measure(testCase));
    niche.workPerIteration = this.objective.latestWork / (testCase.parameters.T + START_ITERATIONS);
  }

  /** Updates the best test case of a niche for each claim. */
  private accept(niche: Niche, testCase: TestCase, scores: readonly RatioReached[]): void {
    for (const { claim, late, ratio, isSampled } of scores) {
      const climber = this.climbers.find(
        (climber) => climber.niche === niche && climber.claim === claim && climber.late === late,
      );
      if (!climber) this.climbers.push({ niche, claim, late, ratio, testCase, isSampled, radius: RADIUS.initial });
      // Accept ties, so that the search can cross plateaus, such as those of linear functions.
      else if (ratio >= climber.ratio * (1 - TIE_TOLERANCE)) Object.assign(climber, { ratio, testCase, isSampled });
    }
  }

  /** Shortens the run of a test case that would take too much of the budget. */
  private shortenToBudget({ workPerIteration = 0 }: Niche, testCase: TestCase): TestCase {
    const longest = Math.max(this.minHorizon, Math.floor(this.maxWork / workPerIteration));
    return testCase.parameters.T > longest ? withHorizon(testCase, longest) : testCase;
  }
}

function adaptRadius(radius: number, hasImproved: boolean): number {
  if (hasImproved) return Math.min(RADIUS.max, RADIUS.growth * radius);
  return radius < RADIUS.min ? RADIUS.initial : RADIUS.decay * radius;
}

/** Changes the horizon of a test case. */
function withHorizon({ instance, parameters }: TestCase, T: number): TestCase {
  return { instance, parameters: { ...parameters, T } };
}

/** Returns the number of climbers in each round. It is halved until about a fifth is left. */
function halvingSchedule(first: number): number[] {
  const counts = [first];
  while (counts.at(-1)! > 2 && counts.at(-1)! > first / 5) counts.push(Math.ceil(counts.at(-1)! / 2));
  return counts;
}

/**
 * Multiplies the longest horizon of the random tests, as far as the hypotheses allow. A custom computation keeps its
 * horizon, since it may enumerate its paths without counting that work.
 */
function extendedHorizon(theorem: Theorem, factor: number): number {
  const [, longest] = theorem.horizon;
  return theorem.method ? Math.min(factor * longest, claimedHorizons(theorem)[1]) : longest;
}

function withLongerHorizons(theorem: Theorem): Theorem {
  const isAveraged = theorem.claims.some(({ quantifier }) => quantifier.kind !== 'every-run');
  const longest = extendedHorizon(theorem, isAveraged ? HORIZON_FACTOR.averaged : HORIZON_FACTOR.alone);
  return { ...theorem, horizon: [theorem.horizon[0], longest] };
}

/** Tests whether the noise, network or compressor of a test case is the trivial one. */
function hasTrivialComponent({ underTest: { library, id } }: TestRunner, { instance }: TestCase): boolean {
  return AXES.some((axis) => {
    const component = instance[axis];
    return component !== undefined && scenarioNamed(library, component.scenario, id).idle === true;
  });
}

/** Explains why a theorem has no claim to search. */
export function whyNoSearch({ claims }: Theorem): string {
  if (claims.length === 0) return 'the theorem has no claim about runs with an explicit bound';
  if (claims.every(({ is }) => is === '=' || is === '<=>'))
    return 'equalities and equivalences have no ratio to maximize';
  if (claims.every(({ expected }) => expected === 'violated'))
    return 'a known false claim is refuted by its own counterexample';
  return 'sampled expectations and probabilities are too noisy to maximize; the search needs exact expectations';
}
