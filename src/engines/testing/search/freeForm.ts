/**
 * Maximizes measured/bound over a few steps on free-form problems of one variable (`scenarios/free-form`).
 *
 * These problems belong to no class: the constants of each assumption are fitted to them (`simulation/freeForm`). So
 * they reach the hard cases of a class for which nobody has written a scenario, such as one that the user has defined.
 */

import {
  countWork,
  isOutOfWork,
  mapWithinBudget,
  WORK_PER_SECOND,
  WORK_PER_TEST_CASE,
  withBudget,
  workLeft,
} from '../../../common/work.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { withOnlyClaim } from '../../../model/simulation/cases/applyMutant.ts';
import { AS_GIVEN, drawTestCase, type ScenarioCombination } from '../../../model/simulation/cases/generateTestCase.ts';
import { type ComparisonRecord, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { freeFormCombinations } from '../../../model/simulation/freeForm/combinations.ts';
import { verifyConstants } from '../../../model/simulation/freeForm/verifyConstants.ts';
import { type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import { pow } from '../../../numerics/pow.ts';
import { hash, type Stream, stream } from '../../../numerics/random.ts';
import { auditDecision, decide } from '../confirm/confirm.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { confirming } from '../verdict/budget.ts';
import type { ClaimSearchResult } from '../verdict/searchResult.ts';
import { chartAt } from './ascent.ts';
import { routeOf } from './searchObjective.ts';

/** The fraction of the work for the short climbs. Each ends after some moves that gain little in log odds. */
const SHORT_CLIMBS = 0.6;
const PATIENCE = 14;
const MIN_GAIN = 0.2;
const STUCK = 0.99;
const RESTARTS = 16;
/** The draws that may be rejected for one test case, and the failures after which a combination is given up. */
const ATTEMPTS = 60;
const MAX_FAILURES = 12;
/** The number of iterations beyond the fewest. With noise, all sample paths are enumerated. */
const EXTRA_STEPS = { deterministic: 5, random: 2 };
const MAX_SUSPECTS = 4;
const WORK_WITHOUT_POOL = 4 * WORK_PER_SECOND;
/** An excess must be larger than the error of a fitted constant could make it. */
const MIN_EXCESS = 1000 * FLOAT_MARGIN;
/**
 * Constants such as L are fitted on a coarse grid of points, and fitted again on a fine one for an excess. If the ratio
 * then falls below this, the coarse grid had only missed the steepest part of the function.
 */
const MIN_FINE_RATIO = 0.9;

/** The state of a local search on the real numbers of a test case, whose shape and horizon stay fixed. */
interface Climber {
  readonly chart: ReturnType<typeof chartAt>;
  x: readonly number[];
  ratio: number;
  isAbandoned?: boolean;
}

type Findings = Pick<ClaimSearchResult, 'violation' | 'whyUndecided' | 'maxRatio'> & { evaluations: number };

interface Compared {
  readonly runner: TestRunner;
  readonly mode: Exclude<ReturnType<typeof routeOf>, 'sampled'>;
  readonly largest: ComparisonRecord;
}

/** Searches within the current budget. An excess on a problem that is proved to be outside the class is dropped. */
export const searchFreeForm = (runner: TestRunner, claim: Claim): Findings => new FreeFormSearch(runner, claim).run();

/**
 * Searches if no scenario satisfies the assumptions, so that there is no pool of test cases. It returns test cases only
 * if they refute a claim, since problems of one variable are too little evidence for one.
 */
export function freeFormCounterexamples(runner: TestRunner): LabeledTestCase[] | undefined {
  const claims = runner.underTest.theorem.claims.filter(({ expected }) => expected === 'holds');
  const searchAll = (): Findings[] => mapWithinBudget(claims, (claim) => searchFreeForm(runner, claim));
  const found = withBudget(runner.effort.isThorough ? WORK_WITHOUT_POOL : WORK_WITHOUT_POOL / 4, searchAll).value;
  const entries = found.flatMap(({ violation }) => violation?.record.entry ?? []);
  return entries.length > 0 ? entries : undefined;
}

class FreeFormSearch {
  private readonly combinations: readonly ScenarioCombination[];
  private readonly random: Stream;
  private readonly total = workLeft();
  private findings: Findings = { evaluations: 0 };
  private suspects = 0;
  private readonly runner: TestRunner;
  private readonly claim: Claim;

  constructor(runner: TestRunner, claim: Claim) {
    this.runner = runner;
    this.claim = claim;
    this.combinations = freeFormCombinations(withOnlyClaim(runner.underTest, claim));
    this.random = stream(hash(runner.seed, 'free-form'), runner.underTest.seedName);
  }

  run(): Findings {
    const climbers = this.climbBriefly().filter(isActive).sort(byRatio);
    // The best ones continue, if they are not stuck at 1.
    const finalists = [...climbers.filter(({ ratio }) => ratio < STUCK).slice(0, 2), ...climbers.slice(0, 1)];
    while (finalists.some(isActive) && !this.isOver(1))
      for (const climber of finalists.filter(isActive)) this.move(climber);
    const [best] = climbers.filter(isActive).sort(byRatio);
    if (best && !this.findings.violation && best.ratio <= 1) this.examine(best);
    return this.findings;
  }

  /** A ratio near 1 often means that nothing moves. So many short climbs come first, each until it stalls. */
  private climbBriefly(): Climber[] {
    const { length } = this.combinations;
    const climbers: Climber[] = [];
    for (let index = 0; !this.isOver(SHORT_CLIMBS); index++) {
      if (climbers.length === 0 && index >= MAX_FAILURES * length) break;
      const climber = this.draw(index);
      if (!climber) continue;
      climbers.push(climber);
      for (
        let idle = 0, mark = climber.ratio;
        idle < PATIENCE && isActive(climber) && !this.isOver(SHORT_CLIMBS);
        idle++
      ) {
        this.move(climber);
        if (logOdds(climber.ratio) > logOdds(mark) + MIN_GAIN) [idle, mark] = [0, climber.ratio];
      }
    }
    return climbers;
  }

  /** fast-check draws the shape, and further sets of numbers are tried for it, since most shapes are rejected. */
  private draw(index: number): Climber | undefined {
    const { runner, random, claim, combinations } = this;
    const { underTest, seed } = runner;
    const combination = combinations[index % combinations.length];
    const isRandom = combination.parts.length > 1 || claim.quantifier.kind !== 'every-run';
    const [low, high] = underTest.theorem.horizon;
    const fewest = Math.max(1, low);
    const most = Math.min(fewest + EXTRA_STEPS[isRandom ? 'random' : 'deterministic'], Math.max(fewest, high));
    const fixed = { instance: { ...AS_GIVEN, isScreening: true } } as const;
    const drawn = attemptFarOut(() =>
      drawTestCase(underTest, combination, seed, index, [fewest, most], fixed, ATTEMPTS),
    );
    if (!drawn) return undefined;
    const chart = chartAt(underTest, drawn);
    const anywhere = (): number => inCube(1.2 * random.uniform() - 0.1);
    const starts: Climber[] = [];
    for (let count = 0; count < RESTARTS && !this.isOver(1); count++) {
      const climber: Climber = { chart, x: count === 0 ? chart.origin : chart.origin.map(anywhere), ratio: -1 };
      this.move(climber, climber.x);
      if (climber.ratio >= 0 && isActive(climber)) starts.push(climber);
    }
    // The largest ratio often belongs to a method that hardly moves, where gap_k <= gap_0 gives exactly 1. So the start
    // is the best test case whose ratio is below a random level.
    const level = 1.3 * random.uniform();
    return starts.sort(byRatio).find(({ ratio }) => ratio <= level || ratio > 1) ?? starts.at(-1);
  }

  /** Moves a climber unless that lowers its ratio. */
  private move(climber: Climber, x: readonly number[] = neighbor(climber.x, this.random)): void {
    countWork(0.1 * WORK_PER_TEST_CASE);
    const testCase = climber.chart.testCaseAt(x);
    const largest = testCase && attemptFarOut(() => this.compare(testCase))?.largest;
    if (!largest || largest.comparison.ratio < climber.ratio) return;
    const isNewExcess = isExcess(largest) && largest.comparison.ratio > 1 + 2 * (climber.ratio - 1);
    Object.assign(climber, { x, ratio: largest.comparison.ratio });
    if (isNewExcess) climber.isAbandoned = this.examine(climber) < MIN_FINE_RATIO;
  }

  private compare(testCase: TestCase): Compared | undefined {
    const { underTest, seed, effort } = this.runner;
    this.findings.evaluations++;
    const runner = new TestRunner(underTest, seed, effort);
    const mode = routeOf(runner, this.claim, testCase);
    if (mode === 'sampled') return undefined;
    const entry = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'drawn' } as const;
    // A tie, as after the run has converged, gives no direction.
    const all = comparisonRecords(runner, this.claim, entry, { run: 0, mode }).filter(
      ({ comparison: { outcome, ratio } }) =>
        outcome !== 'skipped' && outcome !== 'undefined' && Math.abs(ratio - 1) > FLOAT_MARGIN,
    );
    // Many bounds are attained at k = 0 by definition.
    const later = all.filter((record) => record.at.k !== 0 || isExcess(record));
    const [largest] = (later.length > 0 ? later : all).sort((a, b) => b.comparison.ratio - a.comparison.ratio || 0);
    return largest && { runner, mode, largest };
  }

  /** Repeats a comparison with constants from the fine grid, confirms an excess, and returns the ratio. */
  private examine({ chart, x }: Climber): number {
    const fine = chart.testCaseAt(x, { isScreening: undefined });
    if (!fine) return 0;
    const { isScreening: _, ...instance } = fine.instance;
    const testCase = { ...fine, instance };
    const compared = attemptFarOut(() => this.compare(testCase));
    if (!compared) return 0;
    const { runner, mode, largest } = compared;
    const { underTest, effort } = runner;
    const { outcome, ratio } = largest.comparison;
    if (outcome !== 'violated') this.record({ maxRatio: Math.max(this.findings.maxRatio ?? 0, ratio) });
    if (!isExcess(largest)) return ratio;
    this.suspects++;
    const confirm = (): void => {
      const decision = decide(runner, this.claim, [largest], mode);
      if (decision.outcome !== 'violated') return;
      if (verifyConstants(underTest, buildSetup(underTest, testCase.instance))?.isFalse) return;
      const audited = auditDecision(underTest, testCase, decision);
      if (audited.outcome === 'violated') this.record({ violation: audited.violation, whyUndecided: undefined });
      if (audited.outcome === 'unknown') this.record({ whyUndecided: audited.reason });
    };
    attemptFarOut(() => confirming(effort, confirm));
    return ratio;
  }

  private record(findings: Partial<Findings>): void {
    this.findings = { ...this.findings, ...findings };
  }

  /** Tests whether a fraction of the work is spent, or the result is known. */
  private isOver(fraction: number): boolean {
    const isSettled = this.findings.violation !== undefined || this.suspects >= MAX_SUSPECTS;
    return isSettled || isOutOfWork() || this.total - workLeft() >= fraction * this.total;
  }
}

const isExcess = ({ comparison }: ComparisonRecord): boolean =>
  comparison.outcome === 'violated' && comparison.ratio > 1 + MIN_EXCESS;

const isActive = ({ isAbandoned }: Climber): boolean => !isAbandoned;

const byRatio = (a: Climber, b: Climber): number => b.ratio - a.ratio || 0;

const logOdds = (ratio: number): number => -Math.log(1 / Math.min(ratio, STUCK) - 1);

const inCube = (position: number): number => Math.min(1, Math.max(0, position));

/**
 * Moves a few coordinates. Most of them have no effect. The others interact: a fitted L is a maximum over the pieces of
 * the spline, so the ratio has ridges along which several must move together.
 */
function neighbor(x: readonly number[], random: Stream): number[] {
  const radius = pow(10, -1.7 * random.uniform()) / 2;
  const count = 2 + random.index(5);
  return x.map((position) => (random.index(x.length) < count ? inCube(position + radius * random.normal()) : position));
}
