/**
 * Generates the test cases of a theorem with fast-check, whose generators are called arbitraries.
 *
 * A scenario generates instances of one part of a problem, such as its objective or its noise, and a combination has
 * one scenario for each part. A test case consists of such instances, the parameters and the horizon (the
 * number of iterations). A parameter is drawn as a position in its range, from 0 at the lower end to 1 at the upper
 * end.
 */

import * as fc from 'fast-check';
import { DefinitionError, InstanceError, withoutStackTrace } from '../../common/errors.js';
import { extensibleCopy } from '../../common/records.js';
import { WORK_PER_SECOND, workDone } from '../../common/work.js';
import { compile, evaluate, freeSymbols } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { userName } from '../../language/ir/symbols.js';
import { formulaText } from '../../language/print/formula.js';
import { hash } from '../../numerics/random.js';
import { parameterFormula } from '../definitions/method.js';
import type { ParameterRule, Theorem } from '../definitions/theorem.js';
import { isCondition, type Requirement, textsOf } from '../problems/assumption.js';
import { arbitraryOf, EDGE_BIAS, FilterExhausted } from '../problems/generators.js';
import type { ProblemSetup } from '../problems/problemSetup.js';
import type { Scenario } from '../problems/scenario.js';
import { bindParameters, brokenDefinition } from './bindParameters.js';
import { constantDivisors } from './compile/divisors.js';
import { MAX_OUTCOMES } from './dense/conditionalMean.js';
import { symbolText } from './describe.js';
import { brokenIteration, describeHypothesis, isOfFamily, withHypothesesAsRanges } from './hypotheses.js';
import { hasTooManyOutcomes, missingOracle } from './missingOracles.js';
import {
  buildSetup,
  type ComposedInstance,
  constantsOf,
  factsOf,
  floatField,
  SizeMismatch,
  scopeOf,
  type TestCase,
  type TheoremUnderTest,
} from './prepareTestCase.js';
import { choiceAt, integerAt, type NumericRange, positionArbitrary, valueAt } from './rangePositions.js';
import {
  candidates,
  GRADIENT_LENGTHS,
  impliedProperties,
  type Library,
  requirementsOf,
  satisfiesAll,
} from './registry.js';
import { simplerTestCases } from './simplerTestCases.js';
import { estimatedHypothesis } from './writtenHypotheses.js';

/** A combination of scenarios, one for each axis the theorem needs. */
export interface ScenarioCombination {
  readonly name: string;
  readonly parts: readonly (readonly [axis: string, name: string, scenario: Scenario])[];
}

/**
 * Returns the combinations of scenarios on which a theorem is tested. They cover every scenario without forming the
 * full product: see `coveringCombinations`.
 */
export function scenarioCombinations(underTest: TheoremUnderTest): ScenarioCombination[] {
  if (!combinationsByTheorem.has(underTest)) combinationsByTheorem.set(underTest, findCombinations(underTest));
  return [...combinationsByTheorem.get(underTest)!];
}

const combinationsByTheorem = new WeakMap<TheoremUnderTest, readonly ScenarioCombination[]>();

function findCombinations(underTest: TheoremUnderTest): ScenarioCombination[] {
  const { library, theorem, id } = underTest;
  const axes = candidates(library, theorem, `theorem ${id}`);
  const empty = axes.find(({ scenarios }) => scenarios.length === 0);
  if (empty && empty.axis === 'objective' && theorem.problem)
    throw new DefinitionError({
      where: `theorem ${id}, assumes`,
      problem: `the theorem's function does not provide all of ${textsOf(theorem.assumptions).join(', ')}`,
      advice: "Give its minimizer as 'x*' under `where`, or remove the assumption.",
    });
  if (empty) {
    const needs = requirementsOf(library, theorem, `theorem ${id}`);
    // Assumptions on the noise restrict the objective too.
    const facts = needs
      .filter(({ assumption: { axis } }) => axis === empty.axis || (axis === 'noise' && empty.axis === 'objective'))
      .map(({ requirement }) => requirement.fact);
    const ofAxis = needs.flatMap(({ assumption, requirement }) =>
      assumption.axis === empty.axis ? requirement.fact : [],
    );
    const missing = missingCombination(library, empty.axis, ofAxis) ?? facts;
    throw new NoTestCase({
      where: `theorem ${id}`,
      problem: `no ${empty.axis} in the library satisfies ${missing.join(' together with ')}`,
      advice: adviceWithoutScenario(library, facts),
    });
  }
  const all = combinations(library, axes);
  const whyUnusable = unusableReasons(underTest);
  const usable = all.filter((combination) => whyUnusable(combination) === undefined);
  if (usable.length > 0 || all.length === 0) return usable;
  throw new DefinitionError({
    where: `theorem ${id}`,
    problem: `the method and its measures cannot run on any scenario: ${whyUnusable(all[0])}`,

    advice:
      'Assume what the method calls: constrained for proj and composite for prox of h (both in place of minimizer), ' +
      'and online-losses with lipschitz-losses(G) for ∇l (in place of all assumptions on f). Otherwise define a scenario that provides it. ' +
      '`boundlab worst-case` needs no scenario. In an `any` line, only gradient errors are sampled.',
  });
}

/** Each supplementary objective is combined with at most this many noises, networks and compressors. */
const COMBINATIONS_PER_SUPPLEMENT = 2;

/** Returns further combinations for the long search. Their objectives are extreme cases of the assumptions. */
export function supplementaryCombinations(underTest: TheoremUnderTest, seed: number): ScenarioCombination[] {
  const { library, theorem, id } = underTest;
  const axes = candidates(library, theorem, `theorem ${id}`, 'supplements');
  const whyUnusable = unusableReasons(underTest);
  return (axes.find(({ axis }) => axis === 'objective')?.scenarios ?? []).flatMap((objective) => {
    const restricted = axes.map((entry) => (entry.axis === 'objective' ? { ...entry, scenarios: [objective] } : entry));
    const order = ({ name }: ScenarioCombination): number => hash(seed, id, name) >>> 0;
    return combinations(library, restricted)
      .sort((a, b) => order(a) - order(b))
      .slice(0, COMBINATIONS_PER_SUPPLEMENT)
      .filter((combination) => whyUnusable(combination) === undefined);
  });
}

/** Returns combinations of the theorem's scenarios that also satisfy further assumptions, such as those of one claim. */
export function combinationsSatisfying(
  underTest: TheoremUnderTest,
  assumptions: readonly Requirement[],
): ScenarioCombination[] {
  const { library, theorem, id } = underTest;
  const needs = requirementsOf(library, { assumptions, claims: [] }, `theorem ${id}`);
  const axes = candidates(library, theorem, `theorem ${id}`).map(({ axis, scenarios }) => {
    const facts = needs.filter(({ assumption }) => assumption.axis === axis).map(({ requirement }) => requirement.fact);
    return { axis, scenarios: scenarios.filter(([, scenario]) => satisfiesAll(library, scenario, facts)) };
  });
  if (axes.some(({ scenarios }) => scenarios.length === 0)) return [];
  const whyUnusable = unusableReasons(underTest);
  return combinations(library, axes).filter((combination) => whyUnusable(combination) === undefined);
}

function combinations(library: Library, axes: Candidates): ScenarioCombination[] {
  const plain = axes.map(({ axis, scenarios }) => ({
    axis,
    scenarios: scenarios.filter(([, { needs }]) => needs.length === 0),
  }));
  const every = plain.every(({ scenarios }) => scenarios.length > 0) ? coveringCombinations(plain) : [];
  return [...every, ...dependentCombinations(library, axes)].map((parts) => ({
    name: parts.map(([, name]) => name).join(' + ') || 'own instance',
    parts,
  }));
}

/** Returns a function that names the oracle that the theorem needs and a combination does not provide. */
function unusableReasons(underTest: TheoremUnderTest): (combination: ScenarioCombination) => string | undefined {
  const withAttempts = attemptBudget();
  const { theorem } = underTest;
  // A probe does not finish its enumerations, so it need not search for a test case with few outcomes.
  const unfiltered = theorem.system?.hasConditionalMeans
    ? { ...underTest, theorem: { ...theorem, system: { ...theorem.system, hasConditionalMeans: false } } }
    : underTest;
  return (combination) =>
    missingOracle(underTest, combination.name, (T) =>
      withAttempts((attempts) => drawTestCase(unfiltered, combination, 1, 0, [T, T], {}, attempts)),
    );
}

/** Returns a minimal set of the facts that no scenario satisfies, or undefined if a scenario satisfies all of them. */
function missingCombination(library: Library, axis: string, facts: readonly string[]): readonly string[] | undefined {
  const scenarios = Object.values(library.scenarios).filter((scenario) => scenario.axis === axis);
  const isMissing = (subset: readonly string[]): boolean =>
    subset.length > 0 && !scenarios.some((scenario) => satisfiesAll(library, scenario, subset));
  if (!isMissing(facts)) return undefined;
  return facts.reduce((missing, fact) => {
    const others = missing.filter((other) => other !== fact);
    return isMissing(others) ? others : missing;
  }, facts);
}

function adviceWithoutScenario(library: Library, facts: readonly string[]): string {
  const conditions = facts.filter(isCondition).map((text) => `"${text}"`);
  if (conditions.length > 0)
    return `No scenario is known to satisfy ${conditions.join(', ')}. \`boundlab worst-case\` bounds the claim over all functions that satisfy it. Or define it with assumption(), and list the built-in assumptions that imply it.`;
  const implied = impliedProperties(library, facts);
  const isBoundedEverywhere =
    implied.has('lipschitz') || (!implied.has('constrained') && GRADIENT_LENGTHS.some((fact) => implied.has(fact)));
  if (implied.has('strongly-convex') && isBoundedEverywhere)
    return "The assumptions contradict each other: the gradient of a strongly convex function is unbounded. Assume 'constrained', and bound the gradient on the feasible set only, as in 'lipschitz(G)@set'.";
  return 'Add a test problem with `boundlab new scenario NAME`. `boundlab worst-case` needs none.';
}

type Candidates = ReturnType<typeof candidates>;

/**
 * Returns three rounds through the component with the most scenarios. In the second round the other components are
 * shifted by one. In the third they are trivial, such as no noise, since special cases belong to the class too.
 */
function coveringCombinations(axes: Candidates): ScenarioCombination['parts'][] {
  const longest = Math.max(1, ...axes.map(({ scenarios }) => scenarios.length));
  const nontrivial = axes.map(({ axis, scenarios }) => {
    const others = scenarios.filter(([, { idle }]) => !idle);
    return { axis, scenarios: others.length > 0 ? others : scenarios };
  });
  const mixed = Array.from({ length: longest * (axes.length > 1 ? 2 : 1) }, (_, i) =>
    nontrivial.map(({ axis, scenarios }, position) => {
      const shift = position > 0 ? Math.floor(i / longest) : 0;
      const [name, scenario] = scenarios[(i + shift) % scenarios.length];
      return [axis, name, scenario] as const;
    }),
  );
  const idle = mixed.slice(0, longest).map((parts) =>
    parts.map(([axis, name, scenario]) => {
      const trivial = axes.find((other) => other.axis === axis)!.scenarios.find(([, candidate]) => candidate.idle);
      return trivial ? ([axis, ...trivial] as const) : ([axis, name, scenario] as const);
    }),
  );
  const nameOf = (parts: ScenarioCombination['parts']): string => parts.map(([, name]) => name).join();
  return [...new Map([...mixed, ...idle].map((parts) => [nameOf(parts), parts])).values()];
}

/** Combines each scenario that needs a property of the objective with every objective that has it. */
function dependentCombinations(library: Library, axes: Candidates): ScenarioCombination['parts'][] {
  const objectives = axes.find(({ axis }) => axis === 'objective')?.scenarios ?? [];
  return axes.flatMap(({ axis, scenarios }) =>
    scenarios.flatMap(([name, scenario]) =>
      objectives
        .filter(([, objective]) => scenario.needs.length > 0 && satisfiesAll(library, objective, scenario.needs))
        .map(([host, objective], i) =>
          axes.map((other) => {
            if (other.axis === axis) return [axis, name, scenario] as const;
            if (other.axis === 'objective') return ['objective', host, objective] as const;
            return [other.axis, ...other.scenarios[i % other.scenarios.length]] as const;
          }),
        ),
    ),
  );
}

/** No test case satisfies the assumptions and conditions of a theorem. For `check` this is an inconclusive result. */
export class NoTestCase extends DefinitionError {}

/**
 * A combination of scenarios has no admissible test case, although others may. The theorem's conditions exclude its
 * problems, or its components rarely fit together.
 */
export class NeverFits extends NoTestCase {}

/** The number of draws that may violate the conditions of a theorem before a combination of scenarios is given up. */
const ATTEMPTS = 200;
/** The same, after `HOPELESS` combinations have been given up and none has had a test case. */
const FEW_ATTEMPTS = 12;
const HOPELESS = 3;
/** Draws whose parts do not fit together may be this many times as numerous, provided that some do fit. */
const MISMATCH_FACTOR = 20;
/** An objective takes longer to build than a network, so it is kept for this many networks of the wrong size. */
const NETWORKS = 10;

/**
 * Returns a function that passes the allowed number of attempts to the draws for one theorem. It allows few as long as
 * all draws have failed, so that a condition that can never hold is reported quickly.
 */
export function attemptBudget(): <T>(draw: (attempts: number) => T) => T {
  let failures = 0;
  let hasSucceeded = false;
  return (draw) => {
    try {
      const result = draw(hasSucceeded || failures < HOPELESS ? ATTEMPTS : FEW_ATTEMPTS);
      hasSucceeded = true;
      return result;
    } catch (error) {
      if (error instanceof NeverFits) failures++;
      throw error;
    }
  };
}

const CHECK_CONDITIONS = 'Check `parameters` and `when`.';

export interface TestCaseOptions {
  /** The smallest and the largest horizon. Default: the test range of the theorem. */
  readonly horizon?: readonly [number, number];
  /** Parts of the instance and parameters that are given. With given parameters, the conditions are not enforced. */
  readonly fixed?: Partial<TestCase>;
  /** The number of draws that may violate the conditions. */
  readonly attempts?: number;
}

/** For the horizon T and each parameter that is not computed: its position in its range, from 0 to 1. */
type Positions = Readonly<Record<string, number>>;

/** The same, where a function may compute the value of a parameter from its range. The ends of that range may be infinite. */
export type ParameterChoices = Readonly<Record<string, number | ((range: NumericRange) => number)>>;

/** Everything that is random in a test case. Parameters are positions, since their ranges depend on the instance. */
interface RandomChoices {
  readonly instance: ComposedInstance;
  readonly positions: Positions;
}

/**
 * The test cases of a theorem on some combinations of scenarios. Each satisfies the assumptions, ranges and conditions,
 * and shrinks to ones with fewer iterations, fewer coordinates and rounder numbers that also do.
 */
export class TestCaseArbitrary extends fc.Arbitrary<TestCase> {
  constructor(
    private readonly underTest: TheoremUnderTest,
    private readonly combinations: readonly ScenarioCombination[],
    private readonly options: TestCaseOptions = {},
  ) {
    super();
  }

  /** @throws {@link NeverFits} if none of the combinations has an admissible test case. */
  generate(random: fc.Random): fc.Value<TestCase> {
    const { length } = this.combinations;
    const first = random.nextInt(0, length - 1);
    const withAttempts = attemptBudget();
    for (let offset = 0; ; offset++)
      try {
        const combination = this.combinations[(first + offset) % length];
        const testCase = withAttempts((attempts) => this.draw(combination, random, this.options.attempts ?? attempts));
        return new fc.Value(testCase, undefined);
      } catch (error) {
        if (!(error instanceof NeverFits || error instanceof FilterExhausted)) throw error;
        if (offset === length - 1)
          throw new NeverFits({
            where: `theorem ${this.underTest.id}`,
            problem: error.problem,
            advice: CHECK_CONDITIONS,
          });
      }
  }

  canShrinkWithoutContext(value: unknown): value is TestCase {
    return typeof value === 'object' && value !== null && 'instance' in value && 'parameters' in value;
  }

  shrink(testCase: TestCase): fc.Stream<fc.Value<TestCase>> {
    // A test case from beyond the test ranges may stay there.
    const isWithinRanges = unlessRejected(() => admissible(this.underTest, testCase));
    const underTest = isWithinRanges ? this.underTest : withHypothesesAsRanges(this.underTest);
    return fc
      .stream(simplerTestCases(this.underTest, testCase))
      .filter((simpler) => unlessRejected(() => admissible(underTest, simpler)) === true)
      .map((simpler) => new fc.Value(simpler, undefined));
  }

  private draw(combination: ScenarioCombination, random: fc.Random, attempts: number): TestCase {
    const { underTest, options } = this;
    const { horizon = underTest.theorem.horizon, fixed = {} } = options;
    const choices = randomChoices(underTest, combination);
    let rejection: Error | undefined;
    let outside = 0;
    let mismatches = 0;
    let reused: Pick<ComposedInstance, 'objective'> = {};
    for (let draws = 0; outside < attempts && draws < (outside > 0 ? MISMATCH_FACTOR : 1) * attempts; draws++) {
      const { value } = choices.generate(random, EDGE_BIAS);
      const instance = { ...value.instance, ...reused, ...fixed.instance };
      const workBefore = workDone();
      try {
        return { instance, parameters: parametersAt(underTest, instance, value.positions, horizon, fixed.parameters) };
      } catch (error) {
        if (!(error instanceof OutsideRegion || error instanceof InstanceError)) throw error;
        if (error instanceof OutsideRegion) outside += costOfRejection(underTest, instance, workDone() - workBefore);
        reused =
          error instanceof SizeMismatch && ++mismatches % NETWORKS !== 0 ? { objective: instance.objective } : {};
        rejection = error;
      }
    }
    throw new NeverFits({
      where: `theorem ${underTest.id}`,
      problem: `no admissible parameters were found in ${attempts} attempts on ${combination.name} (${rejection?.message})`,
      advice: CHECK_CONDITIONS,
    });
  }
}

/** An estimate takes as long as this many draws, and one that fails usually fails on the whole scenario. */
const ATTEMPTS_PER_ESTIMATE = 50;

/** An abandoned enumeration counts by its work, since a scenario with many components never has a cheap one. */
const WORK_PER_ATTEMPT = 0.005 * WORK_PER_SECOND;

function costOfRejection(underTest: TheoremUnderTest, instance: ComposedInstance, work: number): number {
  const estimated = estimatedHypothesis(underTest.theorem);
  if (estimated && !buildSetup(underTest, instance).written?.[estimated.text]) return ATTEMPTS_PER_ESTIMATE;
  return underTest.theorem.system?.hasConditionalMeans ? Math.max(1, Math.floor(work / WORK_PER_ATTEMPT)) : 1;
}

const PLAIN_OBJECTS = { noNullPrototype: true } as const;

/** Building an arbitrary takes as long as a draw, and the search draws thousands of test cases one by one. */
const arbitraries = new WeakMap<
  ScenarioCombination,
  { underTest: TheoremUnderTest; choices: fc.Arbitrary<RandomChoices> }
>();

function randomChoices(underTest: TheoremUnderTest, combination: ScenarioCombination): fc.Arbitrary<RandomChoices> {
  if (arbitraries.get(combination)?.underTest !== underTest)
    arbitraries.set(combination, { underTest, choices: buildChoices(underTest, combination) });
  return arbitraries.get(combination)!.choices;
}

function buildChoices(underTest: TheoremUnderTest, { parts }: ScenarioCombination): fc.Arbitrary<RandomChoices> {
  const { instance: ownData } = underTest.theorem;
  const components = parts.map(([axis, name, scenario]) => [
    axis,
    arbitraryOf(scenario.instance).map((instance) => ({ scenario: name, instance })),
  ]);
  const instance = fc.record(
    Object.fromEntries([...components, ...(ownData ? [['own', arbitraryOf(ownData)]] : [])]),
    PLAIN_OBJECTS,
  );
  return fc
    .tuple(instance, looserConstant(underTest), positionsArbitrary(underTest))
    .map(([generated, looser, positions]) => ({ instance: { ...generated, ...looser }, positions }));
}

/** A third of the test cases declare one constant up to twice as loose as it is, which a bound must tolerate. */
function looserConstant({ library, theorem, id }: TheoremUnderTest): fc.Arbitrary<Pick<ComposedInstance, 'slack'>> {
  const facts = requirementsOf(library, theorem, `theorem ${id}`, 'all')
    .filter(
      ({ requirement, assumption }) => requirement.symbols.length > 0 && assumption.constants?.[0]?.is !== 'exact',
    )
    .map(({ requirement }) => requirement.fact);
  if (facts.length === 0) return fc.constant({});
  const looser = fc
    .tuple(fc.constantFrom(...facts), positionArbitrary('interior'))
    .map(([fact, position]) => ({ slack: { [fact]: 1 + position } }));
  return fc.noBias(fc.oneof({ weight: 2, arbitrary: fc.constant({}) }, { weight: 1, arbitrary: looser }));
}

function positionsArbitrary({ theorem }: TheoremUnderTest): fc.Arbitrary<Positions> {
  const parameters = Object.entries(theorem.parameters).flatMap(([name, rule]) => {
    if (rule.kind === 'formula') return [];
    return [[name, positionArbitrary(rule.kind === 'choice' ? 'interior' : rule.isInteger ? 'integer' : 'real')]];
  });
  return fc.record({ T: positionArbitrary('integer'), ...Object.fromEntries(parameters) }, PLAIN_OBJECTS);
}

/**
 * Returns test case number `index` of one combination of scenarios. It depends only on the arguments.
 *
 * @throws {@link NeverFits} if no admissible test case is found.
 */
export function drawTestCase(
  underTest: TheoremUnderTest,
  combination: ScenarioCombination,
  seed: number,
  index: number,
  horizon?: TestCaseOptions['horizon'],
  fixed?: TestCaseOptions['fixed'],
  attempts?: number,
): TestCase {
  const testCases = new TestCaseArbitrary(underTest, [combination], { horizon, fixed, attempts });
  return fc.sample(testCases, { seed: hash(seed, underTest.id, combination.name, index), numRuns: 1, examples: [] })[0];
}

/**
 * Chooses the parameters for one instance at the longest tested horizon, or returns undefined if they do not fit it.
 *
 * @param positions - A seed for random positions, or given ones. A parameter without one is in the middle of its range.
 */
export function chooseParameters(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  positions: ParameterChoices | number,
  fixed: TestCase['parameters'],
): TestCase['parameters'] | undefined {
  const [, longest] = underTest.theorem.horizon;
  const chosen =
    typeof positions === 'number'
      ? fc.sample(positionsArbitrary(underTest), { seed: positions, numRuns: 1, examples: [] })[0]
      : positions;
  return unlessRejected(() => parametersAt(underTest, instance, chosen, [longest, longest], fixed));
}

/** A draw violates a range or a condition of the theorem. Another draw may not. */
class OutsideRegion extends Error {}

function unlessRejected<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof OutsideRegion || error instanceof InstanceError) return undefined;
    throw error;
  }
}

/** Confirming a counterexample needs the eigenvalues of a Hessian in high precision, which is too slow for larger ones. */
const LARGEST_HESSIAN = 6;

/** Converts positions to values, in the order in which the ranges of the parameters depend on each other. */
function parametersAt(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  positions: ParameterChoices,
  horizon: readonly [number, number],
  fixed: TestCase['parameters'] = {},
): Record<string, number> {
  const { theorem, id } = underTest;
  const setup = buildSetup(underTest, instance);
  if (theorem.system?.hasHessians && setup.objective!.dim > LARGEST_HESSIAN)
    throw withoutStackTrace(() => new OutsideRegion(`more than ${LARGEST_HESSIAN} coordinates`));
  const generated: Record<string, number> = {};
  if (theorem.steps || underTest.mentioned.has('T'))
    generated.T = fixed.T ?? integerAt(...horizon, (positions.T as number) ?? 0.5);
  const constants = constantsOf(underTest, instance, setup, floatField) as unknown as Record<string, number>;
  const scope = Object.assign(constants, generated);
  const bound = bindParameters(theorem.parameters, fixed, scope);
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    if (bound[name] !== undefined) {
      generated[name] = scope[name] = bound[name];
      continue;
    }
    if (rule.kind === 'formula') {
      scope[name] = evaluate(rule.formula, scope);
      continue;
    }
    generated[name] = scope[name] = parameterAt(rule, scope, positions[name] ?? 0.5);
    if (rule.hypothesis && typeof positions[name] !== 'function')
      expectWithin(name, rule.hypothesis, scope, `theorem ${id}, testRanges.${name}`);
  }
  const free = Object.keys(fixed).length === 0;
  const broken = free && brokenConditions(underTest, { instance, parameters: generated }, setup).next().value;
  if (broken) throw withoutStackTrace(() => new OutsideRegion(broken.text));
  if (hasTooManyOutcomes(underTest, { instance, parameters: generated }))
    throw withoutStackTrace(
      () => new OutsideRegion(`a conditional expectation has more than ${MAX_OUTCOMES} outcomes, or is too costly`),
    );
  return generated;
}

/** Ends of ranges may depend on the problem, so a test range is compared with its hypothesis at every draw. */
function expectWithin(name: string, hypothesis: ParameterRule, scope: Record<string, number>, where: string): void {
  const value = (formula: Expr): number => compile(formula, floatField)(scope as never) as unknown as number;
  // A degenerate problem makes the ends undefined, and is rejected later.
  const broken = Number.isFinite(scope[name]) && brokenRule(name, hypothesis, scope[name], value);
  if (broken)
    throw new DefinitionError({
      where,
      problem: `the test range is not contained in the hypothesis: ${broken}`,
      advice: 'Narrow the range under `testRanges`.',
    });
}

/** Whether a test case lies within the test ranges of the parameters and satisfies the `where` conditions. */
export function admissible(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  return brokenConditions(underTest, testCase, buildSetup(underTest, testCase.instance)).next().value === undefined;
}

/** A hypothesis that a test case does not satisfy. */
export interface BrokenHypothesis {
  /** The name of an assumption, a parameter or a constant, or else a condition. */
  readonly hypothesis: string | Expr;
  /** A description with the offending values. */
  readonly text: string;
}

/** Yields every range, definition and condition that a test case does not satisfy. */
export function* brokenConditions(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  setup: ProblemSetup,
  rules = underTest.theorem.parameters,
): Generator<BrokenHypothesis, undefined> {
  const { theorem } = underTest;
  const scope = scopeOf(underTest, testCase, setup, floatField);
  const value = (formula: Expr): number => compile(formula, floatField)(scope) as unknown as number;
  for (const [name, rule] of Object.entries(rules)) {
    const broken = brokenRule(userName(name), rule, scope[name] as unknown as number, value);
    if (broken !== undefined) yield { hypothesis: userName(name), text: broken };
  }
  yield* brokenAssumptions(underTest, testCase, setup, scope);
  // A step size 1/L or h_k/L is undefined if L = 0. A schedule may be undefined at k = 0 alone, where it is not used.
  const all = extensibleCopy(scope);
  const atSteps = [0, 1].map((k) => Object.assign(extensibleCopy(scope), { k: floatField.of(k) }));
  for (const name of Object.keys(theorem.method?.parameters ?? {})) {
    const formula = parameterFormula({ method: theorem.method!, with: theorem.with }, name);
    const symbols = freeSymbols(formula);
    if (!symbols.every((symbol) => symbol in atSteps[0])) continue;
    const values = atSteps.map(compile(formula, floatField));
    if (!values.some(Number.isFinite))
      yield { hypothesis: name, text: `${name} = ${formulaText(formula, theorem.notation)} = ${values[1]}` };
    if (!symbols.includes('k')) all[name] = values[0];
  }
  for (const divisor of constantDivisors(theorem.method?.checked)) {
    if (!freeSymbols(divisor).every((symbol) => symbol in all)) continue;
    if (floatField.toNumber(compile(divisor, floatField)(all)) === 0)
      yield { hypothesis: divisor, text: `the method divides by ${formulaText(divisor)} = 0` };
  }
  yield* brokenFilters(theorem, scope as unknown as Record<string, number>);
}

function* brokenAssumptions(
  { library, theorem, id }: TheoremUnderTest,
  { instance }: TestCase,
  setup: ProblemSetup,
  scope: ReturnType<typeof scopeOf>,
): Generator<BrokenHypothesis, undefined> {
  for (const { requirement } of requirementsOf(library, theorem, `theorem ${id}`)) {
    const { property, fact, symbols } = requirement;
    const isGiven = symbols.length > 0 && symbols.every((symbol) => instance.overrides?.[symbol] !== undefined);
    if (isCondition(property) && !isGiven && !(fact in factsOf(library, setup)))
      yield { hypothesis: property, text: `the problem is not known to satisfy ${property}` };
    // A scenario certifies an infinite constant where it has no bound: the assumption is false there.
    for (const symbol of symbols)
      if (floatField.toNumber(scope[symbol]) === Number.POSITIVE_INFINITY)
        yield { hypothesis: symbol, text: `${symbol} = Infinity` };
  }
}

/** Only a counterexample is tested against a hypothesis in the iterations after this one. */
const LAST_FILTERED_ITERATION = 64;

function* brokenFilters(theorem: Theorem, scope: Record<string, number>): Generator<BrokenHypothesis, undefined> {
  for (const hypothesis of theorem.method ? theorem.statement.hypotheses : []) {
    if (!hypothesis.forAllIterations) continue;
    const formula = theorem.proposals.formulaOf(hypothesis);
    if (brokenIteration(formula, scope, Math.min(scope.T, LAST_FILTERED_ITERATION)) !== undefined)
      yield { hypothesis: formula, text: `"${describeHypothesis(theorem, hypothesis)}" false` };
  }
  for (const condition of theorem.where) {
    if (evaluate(condition, scope) !== 0) continue;
    const stated = theorem.statement.hypotheses.find(
      (hypothesis) => theorem.proposals.formulaOf(hypothesis) === condition,
    );
    if (stated && freeSymbols(condition).some((symbol) => isOfFamily(theorem, symbol))) {
      yield { hypothesis: condition, text: `"${describeHypothesis(theorem, stated)}" false` };
      continue;
    }
    const values = freeSymbols(condition).map((symbol) => `${symbolText(theorem, symbol)} = ${scope[symbol]}`);
    yield {
      hypothesis: condition,
      text: `"${formulaText(condition, theorem.notation)}" false with ${values.join(', ')}`,
    };
  }
}

/** Describes how a parameter violates its range or its definition, if it does. */
function brokenRule(
  name: string,
  rule: ParameterRule,
  x: number,
  value: (formula: Expr) => number,
): string | undefined {
  if (!Number.isFinite(x)) return `${name} = ${x}`;
  if (rule.kind === 'choice')
    return rule.values.includes(x) ? undefined : `${name} = ${x}, not one of ${rule.values.join(', ')}`;
  if (rule.kind === 'formula') return brokenDefinition(name, rule, x, value);
  const low = value(rule.low);
  const high = value(rule.high);
  const inside =
    (rule.open.low ? x > low : x >= low) &&
    (rule.open.high ? x < high : x <= high) &&
    (!rule.isInteger || Number.isInteger(x));
  return inside
    ? undefined
    : `${name} = ${x}, not ${rule.isInteger ? 'an integer ' : ''}in ${interval(rule, low, high)}`;
}

/** Formats an interval with its formulas and its values: '(0, 2/L] = (0, 0.5]'. */
function interval(rule: Extract<ParameterRule, { kind: 'range' }>, low: number, high: number): string {
  const between = (a: string | number, b: string | number): string =>
    `${rule.open.low ? '(' : '['}${a}, ${b}${rule.open.high || high === Infinity ? ')' : ']'}`;
  const [text, numbers] = [between(formulaText(rule.low), formulaText(rule.high)), between(low, high)].map((range) =>
    range.replaceAll('Infinity', 'inf'),
  );
  return text === numbers ? text : `${text} = ${numbers}`;
}

function parameterAt(
  rule: Exclude<ParameterRule, { kind: 'formula' }>,
  scope: Record<string, number>,
  position: ParameterChoices[string],
): number {
  if (rule.kind === 'choice') return choiceAt(rule.values, position as number);
  const value = (formula: Expr): number => compile(formula, floatField)(scope as never) as unknown as number;
  const low = value(rule.low);
  const high = value(rule.high);
  if (!(low <= high))
    throw new OutsideRegion(
      `the range [${formulaText(rule.low)}, ${formulaText(rule.high)}] = [${low}, ${high}] is empty`,
    );
  // The test range [D/10, D] of a positive number has no positive member if D = 0.
  const isPositive = rule.hypothesis?.kind === 'range' && rule.hypothesis.open.low;
  if (isPositive && low === 0 && high === 0) throw new OutsideRegion('the test range contains only 0');
  if (typeof position === 'function') return position({ ...rule, low, high });
  // An end such as 1/c is infinite on a problem with c = 0.
  if (!rule.isInteger && !Number.isFinite(high - low))
    throw new OutsideRegion(`the range [${low}, ${high}] is unbounded`);
  return valueAt({ ...rule, low, high }, position);
}
