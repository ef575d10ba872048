/**
 * Tiny problems, with one or two coordinates, whose parameters are often at the ends of the ranges that a theorem's
 * hypotheses allow. Its `testRanges` are ignored.
 *
 * A bound is a sum of terms, and each can hide an error in another. In (1 - eta*mu)^k*D^2 + eta*sigma2/mu, a wrong
 * noise term shows best for D = 0, and a wrong rate for sigma2 = 0. So the initial distance, the noise and each
 * parameter are often switched off, independently of each other.
 *
 * A test case is built from named positions in (0, 1), such as 'objective scenario' or 'eta' (`source.ts`). So a search
 * can move one of them, or build the same test case for a longer horizon.
 */

import { countWork } from '../../../common/work.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { parameterFormula } from '../../../model/definitions/method.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { sample } from '../../../model/problems/generators.ts';
import { hasScale, type Scale, type Scenario } from '../../../model/problems/scenario.ts';
import { chooseParameters } from '../../../model/simulation/cases/generateTestCase.ts';
import { hardScenarios } from '../../../model/simulation/cases/hardScenarios.ts';
import { meetEquations } from '../../../model/simulation/cases/meetEquations.ts';
import { type NumericRange, valueAt } from '../../../model/simulation/cases/rangePositions.ts';
import { leastOf } from '../../../model/simulation/compare/comparisonRecords.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { claimedHorizons, withHypothesesAsRanges } from '../../../model/simulation/setup/hypotheses.ts';
import { candidates, satisfiesAll } from '../../../model/simulation/setup/registry.ts';
import type { NamedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { withBalancedBound } from './balancedBound.ts';
import { escapingAtHorizon, LONGEST_ESCAPE } from './escape.ts';
import { FIELD_NAMES, withFieldsAt } from './fields.ts';
import { type Approach, jointLimit, type Limit, listLimits, partsOf, valueToward } from './limits.ts';
import { itemAt, type Positions, type TestCaseSource } from './source.ts';

type NamedScenario = [name: string, scenario: Scenario];
type Parts = Record<string, NamedInstance>;

export const HORIZONS = [256, 1024, 4096, 16384, 65536];
/** An iteration of the user's code costs as much as a hundred of an update rule, so its races start lower. */
const SOLVER_HORIZONS = [32, 128, 512, 2048, 8192];
/** The ordinary scenarios are larger than the tiny ones. */
const FIELD_HORIZONS = [64, 256];
/** The depths at which a limit is searched. */
const DEPTHS = [32, 128, 512, 2048];
/**
 * The horizons near a limit: multiples of the depth, and short ones, since a large size may make each iteration costly.
 */
const LIMIT_HORIZONS = { multiples: [2, 8, 8, 32], short: [16, 32] };
const FREE_NOISE_WEIGHT = 3;
/** The magnitudes of very flat and very steep functions. */
const MAGNITUDES = [0.01, 100] as const;

const PROBABILITY = {
  scalable: 0.4,
  noNoise: 0.3,
  scalableNoise: 0.9,
  leastInteger: 0.35,
  lowerEnd: 0.3,
  early: 0.5,
  ownNoise: 0.7,
};
/** The probability of starting at the minimizer. With exact gradients of one function, most methods just stay there. */
const AT_MINIMIZER = { plain: 0.15, otherwise: 0.7 };
const NEAR_MINIMIZER = [1e-4, 1e-2] as const;
/** The properties of objectives whose parts pull against each other at the minimizer. */
const WITH_PARTS = ['finite-sum', 'composite', 'constrained'];
/**
 * The values of an integer parameter, with repetitions for the likelier ones. A claim about Local SGD with H local
 * steps may apply only if H divides k. The horizons are powers of two, so most values are too.
 */
const INTEGERS = [2, 2, 3, 4, 4, 8, 16, 32];
/** An integer that is only a coefficient, such as a sample size N in a weight 1/N, costs no work. */
const COEFFICIENTS = [2, 3, 4, 8, 32, 1024, 32_768, 1_048_576];
const COMPONENTS = [2, 2, 2, 2, 2, 2, 3, 3, 4, 8];
/**
 * Two runs from nearly the same local maximum separate exponentially, but only until they have left it. A run that
 * starts there is often cut to this fraction of the horizon, which shows that phase.
 */
const EARLY = 1 / 16;
/** The range of the distances from an unstable stationary point at which a run that starts near it should end. */
const ESCAPE_DISTANCES = [0.7, 2] as const;
/** The problems have lengths near 1, so a slope below this fraction of the gap is a rounding error. */
const FLAT = 1e-12;
/** The shape of a scenario varies by powers of this number. */
const SHAPE_RANGE = 30;
/** An ordinary objective may solve for its minimizer, which is not counted otherwise. */
const WORK_PER_OBJECTIVE = 1e5;

/** Interpolates on a logarithmic scale, and keeps two digits. */
const between = (low: number, high: number, u: number): number => Number((low * pow(high / low, u)).toPrecision(2));
const towardEnds = (u: number): number => (1 - Math.cos(Math.PI * u)) / 2;
/** Maps [from, to] to [0, 1], and clips the rest. */
const stretch = (from: number, to: number, u: number): number => Math.min(1, Math.max(0, (u - from) / (to - from)));
export const seedAt = (u: number): number => Math.floor(2 ** 30 * u);

/** Lists the symbols that the method computes with, but that count none of its workers, examples or iterations. */
function listCoefficients({ method, methodArguments: formulas, parameters, system, training }: Theorem): string[] {
  if (!method || system || training) return [];
  const expand = (symbol: string): string[] => {
    const rule = parameters[symbol];
    return rule?.kind === 'formula' ? freeSymbols(rule.formula).flatMap(expand) : [symbol];
  };
  const symbolsOf = (name: string): string[] =>
    freeSymbols(parameterFormula({ method, with: formulas }, name)).flatMap(expand);
  const names = Object.keys(method.parameters);
  const counts = names.filter((name) => method.parameters[name][0] === 'integer').flatMap(symbolsOf);
  return names.flatMap(symbolsOf).filter((symbol) => !counts.includes(symbol));
}

function integerAt({ low, high }: NumericRange, u: number, sizes: readonly number[]): number {
  const least = Math.ceil(low);
  if (u < PROBABILITY.leastInteger) return least;
  const count = itemAt(sizes, stretch(PROBABILITY.leastInteger, 1, u));
  return Math.min(Math.floor(high), count > least ? count : count * least);
}

/** Maps a position monotonically to a range, with much weight at its ends and in the decades next to them. */
function realAt(range: NumericRange, u: number): number {
  const { low, high, open } = range;
  if (!Number.isFinite(low)) return Math.min(high, 10) - between(100, 0.01, u);
  const v = open?.low ? u : stretch(PROBABILITY.lowerEnd, 1, u);
  if (v === 0) return low;
  if (!Number.isFinite(high)) return low + between(1e-4, 30, pow(v, 0.6));
  const fraction = open?.high ? fractionBelowOne(v) : between(1, 3e-3, pow(stretch(0.85, 0, v), 1.5));
  return fraction === 1 ? valueAt(range, 1) : rounded(low + (high - low) * fraction, range);
}

/** Keeps as few digits as preserve the distance to the nearer end of the range. */
function rounded(value: number, { low, high }: NumericRange): number {
  const tolerance = 0.05 * Math.min(value - low, high - value);
  const roundings = [2, 3, 4, 5, 6, 7].map((digits) => Number(value.toPrecision(digits)));
  return roundings.find((rounding) => Math.abs(rounding - value) <= tolerance) ?? value;
}

function fractionBelowOne(u: number): number {
  const fromMiddle = pow(Math.abs(2 * u - 1), 3);
  return u < 0.5 ? between(0.5, 3e-3, fromMiddle) : 1 - between(0.5, 1e-5, fromMiddle);
}

const SCALES: Partial<Record<Scale, (u: number, T: number) => number>> = {
  horizon: (_, T) => T,
  dimension: (u) => itemAt([1, 1, 1, 2], u),
  components: (u) => itemAt(COMPONENTS, u),
  'condition number': (u) => between(3, 100, u),
  variance: (u) => between(1e-3, 1e3, u),
  rarity: (u) => itemAt([2, 2, 4, 16], u),
  'escape time': () => LONGEST_ESCAPE,
};

/** Returns the scales that differ near a limit. Sizes that cost work grow like the root of the depth. */
function scalesNear({ scale, depth }: Approach): typeof SCALES {
  return {
    rarity: (u) => (scale === 'rarity' ? between(Math.max(2, depth / 4), depth, u) : between(2, depth, u * u)),
    ...(scale === 'components' && { components: () => Math.round(Math.sqrt(8 * depth)) }),
    ...(scale === 'dimension' && { dimension: () => Math.round(Math.sqrt(32 * depth)) }),
  };
}

/**
 * Selects the scenarios. With 'tiny', spikes of the noise have a fixed shape, which takes fewer draws to explore than
 * the free one of 'limits'. With 'displaced', the objectives are those of the random tests whose minimizer is not 0.
 * With 'scalable', all objectives have adjustable sizes. With 'fields', none has, and each of their fields has a
 * position. With 'escape', the runs start near an unstable stationary point, and have no noise, which would move them.
 */
type Selection = 'tiny' | 'limits' | 'displaced' | 'scalable' | 'fields' | 'escape';

/** The scenarios with one of these scales are meant for the search of large sizes (`scaling/space.ts`). */
const OF_LARGE_SIZES: readonly Scale[] = ['step sizes', 'tail', 'laziness', 'compression'];

/** Returns how often a scenario is listed for drawing. */
function weightOf(scenario: Scenario, selection: Selection): number {
  const { axis, scaling, experimentOnly, supplements, idle } = scenario;
  if (hasScale(scenario, 'escape time')) return Number(selection === 'escape');
  if (selection === 'escape') return Number(idle === true && axis !== 'objective');
  if (selection === 'fields' && supplements) return 1;
  if (!scaling) return experimentOnly || (selection === 'scalable' && axis === 'objective') ? 0 : 1;
  if ((selection === 'displaced' || selection === 'fields') && axis === 'objective') return 0;
  const rules = Object.values(scaling);
  if (OF_LARGE_SIZES.some((scale) => hasScale(scenario, scale))) return 0;
  if (!rules.includes('rarity')) return 1;
  if (rules.some(Array.isArray)) return selection === 'limits' ? FREE_NOISE_WEIGHT : 0;
  return selection === 'limits' ? 0 : 1;
}

export const freeParameters = ({ parameters }: Theorem): string[] =>
  Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula');

/** Completes an instance by the parameters at the given positions of their ranges. */
export function withExtremeParameters(
  underTest: TheoremUnderTest,
  instance: TestCase['instance'],
  positions: Positions,
  T: number,
  approach?: Approach,
): TestCase | undefined {
  const { theorem } = underTest;
  const sizesOf = (name: string): number[] => (listCoefficients(theorem).includes(name) ? COEFFICIENTS : INTEGERS);
  const choices = freeParameters(theorem).map((name) => {
    const part = partsOf(approach).find(({ parameter }) => parameter === name);
    if (part) return [name, (range: NumericRange) => valueToward(range, part)];
    const u = positions[name];
    const valueIn = (range: NumericRange) => (range.isInteger ? integerAt(range, u, sizesOf(name)) : realAt(range, u));
    return [name, theorem.parameters[name].kind === 'choice' ? u : valueIn];
  });
  const moved = meetEquations(underTest, instance);
  const parameters = chooseParameters(underTest, moved, Object.fromEntries(choices), { T });
  return parameters && { instance: moved, parameters };
}

export class TinyProblems implements TestCaseSource {
  readonly horizons: readonly number[];
  readonly names: readonly string[];
  private readonly underTest: TheoremUnderTest;
  /** A claim may have assumptions of its own. */
  private readonly axesByClaim: readonly ReturnType<typeof candidates>[];
  private readonly claims: readonly Claim[];
  private readonly hasOnlyMinima: boolean;
  private readonly selection: Selection;

  constructor(underTest: TheoremUnderTest, claims: readonly Claim[], selection: Selection = 'tiny') {
    this.selection = selection;
    this.claims = claims;
    this.horizons = underTest.theorem.method?.external
      ? SOLVER_HORIZONS
      : selection === 'fields'
        ? FIELD_HORIZONS
        : HORIZONS;
    this.hasOnlyMinima = claims.every(leastOf);
    this.underTest = withHypothesesAsRanges(underTest);
    const { library, theorem, id } = this.underTest;
    this.axesByClaim = claims.map(({ assumes }) => {
      const assuming = { ...theorem, assumptions: [...theorem.assumptions, ...assumes] };
      const axes = candidates(library, assuming, `theorem ${id}`, 'all');
      return axes.map(({ axis, scenarios }) => {
        const listed = scenarios.flatMap((named) =>
          new Array<NamedScenario>(weightOf(named[1], selection)).fill(named),
        );
        if (selection !== 'fields' || axis !== 'objective') return { axis, scenarios: listed };
        const hard = hardScenarios(this.underTest, listed, ([, scenario]) => [scenario]).flatMap(({ items }) => items);
        return { axis, scenarios: hard.length > 0 ? hard : listed };
      });
    });
    const ofAxes = this.axesByClaim.flat().flatMap(({ axis, scenarios }) => {
      const fields = scenarios.flatMap(([, { scaling = {} }]) => Object.keys(scaling));
      return ['scenario', 'data', ...fields, ...(selection === 'fields' ? FIELD_NAMES : [])].map(
        (name) => `${axis} ${name}`,
      );
    });
    this.names = [
      'the claim',
      ...new Set(ofAxes),
      ...freeParameters(theorem),
      ...(theorem.instance ? ['own data'] : []),
    ];
  }

  build(positions: Positions, T: number, approach?: Approach, changed: typeof SCALES = {}): TestCase | undefined {
    const scales = { ...SCALES, ...Object.assign({}, ...partsOf(approach).toReversed().map(scalesNear)), ...changed };
    const { theorem } = this.underTest;
    const parts: Parts = {};
    for (const { axis, scenarios } of itemAt(this.axesByClaim, positions['the claim'])) {
      const positionOf = (name: string): number => positions[`${axis} ${name}`];
      const part = this.buildPart(this.fitting(scenarios, parts), parts, positionOf, { T, scales, approach });
      if (!part) return undefined;
      parts[axis] = part;
    }
    const own = theorem.instance && { own: sample(theorem.instance, seedAt(positions['own data'])) };
    const instance = { ...parts, ...own };
    if (this.selection === 'displaced' && !this.isDisplaced(instance)) return undefined;
    const mayStopEarly = positions['objective data'] < PROBABILITY.early && this.selection !== 'escape';
    const isEarly = mayStopEarly && this.startsAtMaximum(instance);
    const testCase = withExtremeParameters(
      this.underTest,
      instance,
      positions,
      isEarly ? Math.ceil(EARLY * T) : T,
      approach,
    );
    if (testCase && this.selection === 'escape')
      return escapingAtHorizon(this.underTest, testCase, between(...ESCAPE_DISTANCES, positions['objective data']));
    if (!testCase || this.selection !== 'fields') return testCase;
    return withBalancedBound(this.underTest, itemAt(this.claims, positions['the claim']), testCase, positions);
  }

  limits(): Limit[] {
    const scenarios = this.listScenarios();
    // The ordinary objectives that happen to be sums do not make the number of components a limit.
    const isSum = scenarios.every(({ axis, properties }) => axis !== 'objective' || properties.includes('finite-sum'));
    const limits = listLimits(this.underTest.theorem, scenarios).filter(({ scale }) => isSum || scale !== 'components');
    return [...limits, ...jointLimit(limits)];
  }

  /** The limits, and before them that of a start near an unstable stationary point, which only long runs can use. */
  limitsOfLongRuns(): Limit[] {
    const ofStart = listLimits(this.underTest.theorem, this.escaping().listScenarios());
    return [...ofStart.filter(({ scale }) => scale === 'escape time'), ...this.limits()];
  }

  private listScenarios(): Scenario[] {
    return this.axesByClaim.flat().flatMap((axis) => axis.scenarios.map(([, scenario]) => scenario));
  }

  private escaping(): TinyProblems {
    return this.selection === 'escape' ? this : new TinyProblems(this.underTest, this.claims, 'escape');
  }

  /** Returns the test cases on the way to a limit. The depths take the place of the horizons, which grow to match. */
  toward(limit: Limit): TestCaseSource {
    if (limit.scale === 'escape time' && this.selection !== 'escape') return this.escaping().toward(limit);
    const [shortest, longest] = claimedHorizons(this.underTest.theorem);
    const { multiples, short } = LIMIT_HORIZONS;
    return {
      names: [...this.names, 'the horizon'],
      horizons: DEPTHS,
      build: (positions, depth) => {
        const long = limit.scale === 'dimension' ? [] : multiples.map((multiple) => multiple * depth);
        // A term that does not fall with k, such as a noise floor, shows soonest in a run from the minimizer.
        const changed = limit.parts && { distance: () => this.leastDistance(0) };
        const T = itemAt(limit.isSize || long.length === 0 ? [...short, ...long] : long, positions['the horizon']);
        return depth < 2
          ? undefined
          : this.build(positions, Math.min(longest, Math.max(shortest, T)), { ...limit, depth }, changed);
      },
    };
  }

  /** Builds a test case that starts at the minimizer of a very flat or a very steep function. */
  buildAtMinimizer(positions: Positions, T: number, approach?: Approach): TestCase | undefined {
    return this.build(positions, T, approach, {
      distance: () => this.leastDistance(0),
      magnitude: (u) => itemAt(MAGNITUDES, u),
    });
  }

  private isDisplaced(instance: TestCase['instance']): boolean {
    const { minimizer = [] } = buildSetup(this.underTest, instance).problem ?? {};
    return minimizer.some((coordinate) => coordinate !== 0);
  }

  /** Tests whether the initial point is stationary, but above the minimum. */
  private startsAtMaximum(instance: TestCase['instance']): boolean {
    const problem = buildSetup(this.underTest, instance).problem;
    if (!problem?.objective || problem.minimum === undefined || problem.facts.convex) return false;
    const { value, gradient } = problem.objective.float64(plainKernels);
    const start = Float64Array.from(problem.start);
    const slope = new Float64Array(problem.dim);
    gradient(start, slope);
    return slope.every((partial) => Math.abs(partial) < FLAT * (value(start) - problem.minimum!));
  }

  /**
   * Returns the initial distance of a run that is meant to start at the minimizer. There `min_k |∇f(x_k)|^2` is 0 from
   * k = 0 on, whatever the noise does later. Claims about such minima therefore start at a small positive distance.
   */
  leastDistance(u: number): number {
    return this.hasOnlyMinima ? between(...NEAR_MINIMIZER, u) : 0;
  }

  /** Keeps the scenarios that can be combined with the objective. */
  private fitting(scenarios: readonly NamedScenario[], { objective }: Parts): NamedScenario[] {
    const { library } = this.underTest;
    const host = objective && library.scenarios[objective.scenario];
    return scenarios.filter(([, { needs }]) => needs.length === 0 || (host && satisfiesAll(library, host, needs)));
  }

  private buildPart(
    scenarios: readonly NamedScenario[],
    earlier: Parts,
    positionOf: (name: string) => number,
    { T, scales, approach }: { T: number; scales: typeof SCALES; approach?: Approach },
  ): NamedInstance | undefined {
    const movesFields = this.selection === 'fields';
    const chosen = (movesFields ? chooseForFields : chooseScenario)(scenarios, positionOf('scenario'));
    if (!chosen) return undefined;
    const [scenario, { axis, idle, scaling, instance, properties }] = chosen;
    if (idle && axis === 'noise') return { scenario, instance: { sigma2: 0 } };
    if (idle && axis === 'network') {
      const nodes = buildSetup(this.underTest, { ...earlier }).problem?.components?.length ?? 2;
      const inverseGap = 1 / between(1, 0.1, stretch(0.5, 1, positionOf('data')));
      const spectralGap = 1 / (approach?.scale === 'inverse spectral gap' ? approach.depth : inverseGap);
      return { scenario, instance: { nodes, self: 1 - spectralGap * (1 - 1 / nodes) }, beyond: true };
    }
    if (!scaling) {
      if (axis === 'objective') countWork(WORK_PER_OBJECTIVE);
      const data = sample(instance, seedAt(positionOf('data')));
      return { scenario, instance: movesFields ? withFieldsAt(instance, data, positionOf) : data };
    }
    const isPlain = this.axesByClaim[0].length === 1 && !properties.some((fact) => WITH_PARTS.includes(fact));
    const atMinimizer = isPlain ? AT_MINIMIZER.plain : AT_MINIMIZER.otherwise;
    const fields = Object.entries(scaling).map(([field, rule]) => {
      const u = positionOf(field);
      if (rule === 'distance' && !scales.distance)
        return [field, u < atMinimizer ? this.leastDistance(u / atMinimizer) : 1];
      if (typeof rule === 'string') return [field, scales[rule]?.(u, T) ?? 1];
      return [field, between(pow(SHAPE_RANGE, rule[0]), pow(SHAPE_RANGE, rule[1]), towardEnds(u))];
    });
    return { scenario, instance: Object.fromEntries(fields), beyond: true };
  }
}

function chooseScenario(all: readonly NamedScenario[], position: number): NamedScenario | undefined {
  const idle = all.find(([, scenario]) => scenario.idle);
  // The `idle` network is the complete graph. With a weight on its diagonal, it has any spectral gap with any number of
  // nodes.
  if (idle?.[1].axis === 'network') return idle;
  const scalable = all.filter(([, scenario]) => scenario.scaling && !scenario.idle);
  const others = all.filter(([, scenario]) => !scenario.scaling);
  // On a symmetric function, the errors of the workers cancel in their mean.
  const asymmetric = scalable.filter(([, scenario]) => scenario.scaling?.asymmetry);
  if (asymmetric.length > 0) return itemAt(asymmetric, position);
  if (idle?.[1].axis !== 'noise') return mixtureAt(scalable, others, PROBABILITY.scalable, position) ?? idle;
  if (position < PROBABILITY.noNoise) return idle;
  return mixtureAt(scalable, others, PROBABILITY.scalableNoise, stretch(PROBABILITY.noNoise, 1, position)) ?? idle;
}

/**
 * The noise of sampling a component is set by the fields of the objective, so it is preferred. Skewed noise is next.
 */
function chooseForFields(all: readonly NamedScenario[], position: number): NamedScenario | undefined {
  if (all[0]?.[1].axis !== 'noise') return chooseScenario(all, position);
  const own = all.filter(([, { needs }]) => needs.includes('finite-sum'));
  const skewed = all.filter(([, { supplements }]) => supplements);
  const noisy = all.filter(([, { idle }]) => !idle);
  const u = own.length > 0 ? stretch(PROBABILITY.ownNoise, 1, position) : position;
  if (own.length > 0 && u === 0) return itemAt(own, position / (PROBABILITY.ownNoise + Number.EPSILON));
  return skewed.length > 0 && u < 0.5
    ? itemAt(skewed, 2 * u)
    : chooseScenario(noisy.length > 0 ? noisy : all, (2 * u) % 1);
}

/** Takes an item of the first list with the given probability, unless one of the lists is empty. */
function mixtureAt<T>(first: readonly T[], second: readonly T[], probability: number, u: number): T | undefined {
  if (first.length === 0 || second.length === 0) return itemAt([...first, ...second], u);
  return u < probability ? itemAt(first, u / probability) : itemAt(second, stretch(probability, 1, u));
}
