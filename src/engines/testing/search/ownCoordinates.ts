/**
 * The part of the adversarial search that moves in the coordinates of the claim: the point from which a step starts,
 * and the boundary of each condition.
 *
 * The descent lemma of (L0, L1)-smoothness with the factor 1/2 fails only for a small gradient and a step of a length
 * near 1/L1, where its condition ends. In the numbers of a scenario and the step size, that is a thin curved region,
 * and the ratio is near 1 for all short steps. With the step size solved from the condition, one draw in ten fails.
 *
 * The starts and the parameters leave their test ranges, and the noise is often a skewed one with two values.
 */

import { countWork, isOutOfWork, WORK_PER_TEST_CASE, workLeft } from '../../../common/work.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Inequality } from '../../../language/ir/inequalities.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import {
  chooseParameters,
  drawTestCase,
  type ParameterChoices,
  type ScenarioCombination,
} from '../../../model/simulation/cases/generateTestCase.ts';
import { hardCombinations, withHardHalf } from '../../../model/simulation/cases/hardScenarios.ts';
import { type Ray, raysOfFields, scaled } from '../../../model/simulation/cases/meetEquations.ts';
import { MOVES, withMovedStart } from '../../../model/simulation/cases/movedStarts.ts';
import {
  scenarioCombinations,
  supplementaryCombinations,
  withSkewedNoise,
} from '../../../model/simulation/cases/scenarioCombinations.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { withHypothesesAsRanges } from '../../../model/simulation/setup/hypotheses.ts';
import type { ComposedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { hash, type Stream, shuffled, stream } from '../../../numerics/random.ts';
import { attemptFarOut } from '../proposals/attempt.ts';
import { boundariesOf, ITERATION_SYMBOLS, ontoBoundary, symbolsOf } from '../proposals/boundaries.ts';
import { perturbTestCase } from '../proposals/perturbTestCase.ts';
import type { ClaimSearchResult } from '../verdict/searchResult.ts';
import { type FarOutResult, measureFarOut } from './farOut.ts';
import { SearchObjective } from './searchObjective.ts';

const PROBABILITY = { skewedNoise: 0.5, movedStart: 0.6, wideParameter: 0.3, boundary: 0.8, secondStep: 0.25 };
/** The ranges of the decimal logarithms of the factors on the initial distance and on a parameter. */
const DECADES = { start: [-3, 1], parameter: [-3, 3] } as const;
/** The fraction of the work for independent draws. The best few of them climb with the rest. */
const DRAWS_FRACTION = 0.6;
const CLIMBERS = 6;
/** A ratio above this often means that nothing moves. Only one such test case climbs. */
const STUCK = 0.99;
/** The draws that may be rejected for one test case, and the rays along which a boundary is sought. */
const ATTEMPTS = { draws: 8, rays: 3 };
/** The work that is counted for building a test case, and the largest work of its runs in typical test cases. */
const BUILDING_WORK = 0.2 * WORK_PER_TEST_CASE;
const RUN_LIMIT = 40;

/** Stands for the initial distance among the names of the parameters. */
const START = '#start';

/** The coordinates of a test case. */
interface Proposal {
  /** A test case within the test ranges. */
  readonly base: TestCase;
  /** The decimal logarithms of the factors on its parameters, and on its initial distance if the start is moved. */
  readonly logs: Readonly<Record<string, number>>;
  /** Selects the direction of a moved start, and the order of the rays. */
  readonly seed: number;
  readonly boundary?: Inequality;
}

interface Climber {
  proposal: Proposal;
  ratio: number;
}

type Findings = Pick<ClaimSearchResult, 'violation' | 'whyUndecided'> & { maxRatio?: number; evaluations: number };

/** A claim that counts no iterations says the same about the first step as about any other. */
export const isAboutOneStep = ({ theorem }: TheoremUnderTest, { left, right }: Claim): boolean =>
  theorem.method !== undefined && ![left, right].flatMap(freeSymbols).some((name) => ITERATION_SYMBOLS.includes(name));

/** Tests whether a claim is about one step, or has a condition on a parameter or on the run. */
export function hasOwnCoordinates(underTest: TheoremUnderTest, claim: Claim): boolean {
  const { theorem } = underTest;
  if (theorem.method?.external || theorem.precision === 'float64') return false;
  const isMovable = (symbol: string): boolean =>
    !ITERATION_SYMBOLS.includes(symbol) &&
    (!theorem.method || symbol in theorem.parameters || measuredSymbols(underTest).has(symbol));
  return isAboutOneStep(underTest, claim) || boundariesOf(theorem, claim).flatMap(symbolsOf).some(isMovable);
}

/** Searches within the current budget. */
export const searchOwnCoordinates = (runner: TestRunner, claim: Claim): Findings =>
  new OwnCoordinateSearch(runner, claim).run();

class OwnCoordinateSearch {
  private readonly findings: Findings = { evaluations: 0 };
  private readonly skewed = new Map<ScenarioCombination, readonly ScenarioCombination[]>();
  private readonly runner: TestRunner;
  private readonly claim: Claim;
  private readonly wide: TheoremUnderTest;
  private readonly random: Stream;
  private readonly objective: SearchObjective;
  private readonly boundaries: readonly Inequality[];
  private readonly combinations: readonly ScenarioCombination[];

  constructor(runner: TestRunner, claim: Claim) {
    const { underTest, seed } = runner;
    this.runner = runner;
    this.claim = claim;
    this.wide = withHypothesesAsRanges(underTest);
    this.random = stream(hash(seed, 'own coordinates'), underTest.seedName);
    const work = workLeft() / WORK_PER_TEST_CASE;
    const options = { work, limit: RUN_LIMIT, middle: Infinity, samples: false, random: this.random };
    this.objective = new SearchObjective(runner, [{ index: 0, claim }], options);
    this.boundaries = boundariesOf(underTest.theorem, claim);
    const all = [...scenarioCombinations(underTest), ...supplementaryCombinations(underTest, seed)];
    this.combinations = withHardHalf(all, hardCombinations(underTest, all));
  }

  run(): Findings {
    const reserve = (1 - DRAWS_FRACTION) * workLeft();
    const drawn: Climber[] = [];
    while (!this.isOver() && workLeft() > reserve) {
      const proposal = this.draw();
      const ratio = proposal && this.measure(proposal);
      if (proposal && ratio) drawn.push({ proposal, ratio });
    }
    drawn.sort((a, b) => b.ratio - a.ratio);
    const climbers = new Set([...drawn.slice(0, 1), ...drawn.filter(({ ratio }) => ratio < STUCK).slice(0, CLIMBERS)]);
    while (climbers.size > 0 && !this.isOver()) for (const climber of climbers) if (!this.isOver()) this.climb(climber);
    return this.findings;
  }

  private isOver(): boolean {
    return this.findings.violation !== undefined || isOutOfWork();
  }

  private draw(): Proposal | undefined {
    const { random, boundaries } = this;
    const { underTest } = this.runner;
    const happens = (event: keyof typeof PROBABILITY): boolean => random.uniform() < PROBABILITY[event];
    const pick = <T>(items: readonly T[]): T => items[random.index(items.length)];
    const logIn = ([low, high]: readonly [number, number]): number => low + (high - low) * random.uniform();
    countWork(BUILDING_WORK);
    const ordinary = pick(this.combinations);
    const skewed = this.skewed.getOrInsertComputed(ordinary, () => withSkewedNoise(underTest, ordinary));
    const combination = (happens('skewedNoise') && pick(skewed)) || ordinary;
    const [low, high] = underTest.theorem.horizon;
    // The state of a method, such as its momentum, is special in the first step.
    const T = Math.min(high, Math.max(low, this.claim.lead ?? 1) + Number(happens('secondStep')));
    const horizon = isAboutOneStep(underTest, this.claim) ? ([T, T] as const) : undefined;
    const seed = random.index(2 ** 30);
    const base = attemptFarOut(() => drawTestCase(underTest, combination, seed, 0, horizon, {}, ATTEMPTS.draws));
    if (!base) return undefined;
    const narrow = this.realParameters().filter((name) => underTest.theorem.parameters[name].hypothesis);
    const logs = Object.fromEntries([
      ...narrow.filter(() => happens('wideParameter')).map((name) => [name, logIn(DECADES.parameter)]),
      ...(happens('movedStart') ? [[START, logIn(DECADES.start)]] : []),
    ]);
    return { base, logs, seed, boundary: happens('boundary') ? pick(boundaries) : undefined };
  }

  private climb(climber: Climber): void {
    const { random } = this;
    const { base, logs } = climber.proposal;
    const radius = pow(10, -1.5 * random.uniform()) / 2;
    const moved = Object.entries(logs).map(([name, log]) => [
      name,
      log + random.index(2) * 4 * radius * random.normal(),
    ]);
    countWork(BUILDING_WORK);
    const neighbor = perturbTestCase(this.runner.underTest, base, random, radius) ?? base;
    const parameters = { ...neighbor.parameters, ...('T' in base.parameters && { T: base.parameters.T }) };
    const proposal = { ...climber.proposal, base: { ...neighbor, parameters }, logs: Object.fromEntries(moved) };
    const ratio = this.measure(proposal);
    if (ratio !== undefined && ratio >= climber.ratio) Object.assign(climber, { proposal, ratio });
  }

  /** Returns measured/bound, and records the findings. */
  private measure(proposal: Proposal): number | undefined {
    const { findings, wide } = this;
    const testCase = attemptFarOut(() => {
      const built = this.onBoundary(proposal) ?? this.build(proposal);
      return built && admissible(wide, built) ? built : undefined;
    });
    const { ratio, ...excess }: FarOutResult = testCase ? measureFarOut(this.runner, this.objective, testCase) : {};
    Object.assign(findings, excess);
    if (ratio === undefined) return undefined;
    findings.evaluations++;
    findings.maxRatio = Math.max(ratio, findings.maxRatio ?? 0);
    return ratio;
  }

  /** Solves for a parameter or the initial distance, or else for a number of the problem. */
  private onBoundary(proposal: Proposal): TestCase | undefined {
    const { base, logs, seed, boundary } = proposal;
    if (!boundary) return undefined;
    const order = stream(seed, 'rays');
    const inRandomOrder = <T>(items: readonly T[]): T[] => shuffled(items.length, order).map((i) => items[i]);
    const isOfRun = symbolsOf(boundary).some((symbol) => measuredSymbols(this.wide).has(symbol));
    const names = [...this.realParameters(), ...(START in logs ? [START] : [])];
    const ofNames = names
      .filter((name) => isOfRun || symbolsOf(boundary).includes(name))
      .map((name) => (factor: number) => ({ logs: { ...logs, [name]: (logs[name] ?? 0) + Math.log10(factor) } }));
    const ofFields = [...raysOfFields(base.instance), ...raysOfData(base.instance)].map((ray) => (factor: number) => ({
      base: { ...base, instance: ray(factor) },
    }));
    for (const change of [...inRandomOrder(ofNames), ...inRandomOrder(ofFields)].slice(0, ATTEMPTS.rays)) {
      const found = ontoBoundary(this.runner, boundary, (factor) => this.build({ ...proposal, ...change(factor) }));
      if (found) return found;
    }
    return undefined;
  }

  private build({ base, logs, seed }: Proposal): TestCase | undefined {
    const { wide } = this;
    countWork(BUILDING_WORK);
    const move = MOVES[seed % MOVES.length];
    const moved = START in logs ? withMovedStart(wide, base.instance, move, seed, pow(10, logs[START])) : undefined;
    const instance = moved ?? base.instance;
    const fixed = { ...base.parameters };
    const choices: Record<string, ParameterChoices[string]> = {};
    for (const name of this.realParameters().filter((name) => name in logs)) {
      choices[name] = ({ low, high }) => {
        const end = [low, high].find(Number.isFinite) ?? 0;
        return end + (base.parameters[name] - end) * pow(10, logs[name]);
      };
      delete fixed[name];
    }
    const parameters = chooseParameters(wide, instance, choices, fixed);
    return parameters && { instance, parameters };
  }

  private realParameters(): string[] {
    const { parameters } = this.wide.theorem;
    return Object.entries(parameters).flatMap(([name, rule]) => (rule.kind === 'range' && !rule.isInteger ? name : []));
  }
}

/** The rays along the variables of a lemma. */
function raysOfData(instance: ComposedInstance): Ray[] {
  const data: Readonly<Record<string, unknown>> = Object(instance.own);
  return Object.keys(data).map((name) => (factor) => ({
    ...instance,
    own: { ...data, [name]: scaled(data[name], factor) },
  }));
}
