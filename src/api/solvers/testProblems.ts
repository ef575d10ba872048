/** The use case `testProblems`: problems on which to test an implementation of a theorem's method. */

import { type Control, reporter } from '../../common/control.ts';
import { InstanceError, UnsupportedError } from '../../common/errors.ts';
import { worstCase } from '../../engines/pep/worstCase.ts';
import { expectMethod } from '../../engines/reproduce/curves/runCurves.ts';
import { describeCase } from '../../engines/testing/verdict/describeTestCase.ts';
import { iterationText } from '../../language/print/notation.ts';
import type { Requirement } from '../../model/problems/assumption.ts';
import { checkHypotheses, sample } from '../../model/problems/generators.ts';
import { determinedParameters } from '../../model/simulation/cases/bindParameters.ts';
import { AS_GIVEN, AttemptsExhausted, drawTestCase } from '../../model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../model/simulation/cases/scenarioCombinations.ts';
import { simplerTestCases } from '../../model/simulation/cases/simplerTestCases.ts';
import { combinationOf, completeTestCase, parametersOf } from '../../model/simulation/cases/userTestCase.ts';
import { resolveDeclaredCase } from '../../model/simulation/setup/declaredCase.ts';
import { type Library, requirementsOf } from '../../model/simulation/setup/registry.ts';
import type { NamedInstance, TestCase } from '../../model/simulation/setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { inEngineSymbols } from '../../model/simulation/text/describe.ts';
import { hash, shuffled, stream } from '../../numerics/random.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from '../handbook.ts';
import {
  describeProblem,
  drawFromScenario,
  objectivesSatisfying,
  type ProblemDescription,
  type ProblemReference,
} from '../problems.ts';

type Values = Readonly<Record<string, number>>;

/** The options of {@link testProblems}. @experimental */
export interface TestProblemsOptions extends UserDefinitions {
  /** The number of random problems. Default 50. */
  readonly count?: number;
  /** The random seed. Default 1. */
  readonly seed?: number;
  /** Fixed values of parameters. The other free parameters are drawn for each problem. */
  readonly set?: Values;
  /** The horizon T. By default it is drawn, if the step size or the bound depends on it. */
  readonly steps?: number;
  /** Returns up to `count` simpler versions of this problem instead, to shrink a failure. */
  readonly simplerThan?: TestProblemReference;
}

/** Identifies an objective function, its noise, and the parameters of a theorem. @experimental */
export interface TestProblemReference extends ProblemReference {
  readonly noiseModel?: NamedInstance;
  readonly set?: Values;
}

/**
 * A problem that satisfies the hypotheses of a theorem. Its `constants` include the parameters, such as the step size.
 * @experimental
 */
export interface TestProblem extends ProblemDescription {
  /** How it was found: 'worst case at k = 5', 'tight example', 'kappa = 100', 'random' or 'shrunk'. */
  readonly origin: string;
  /** The values of the free parameters, and the horizon T if it was given or drawn. */
  readonly set: Values;
  /** The scenario and the instance of the noise, if the theorem assumes noise. */
  readonly noiseModel?: NamedInstance;
}

/**
 * The worst-case function changes with the horizon. Together, those of these horizons also expose a method that is
 * slightly slower.
 */
const HORIZONS = [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20];
/** A closer start fills the gaps between the worst cases of consecutive horizons. */
const START_SCALES = [1, 0.9, 0.8];
/** Random instances are rarely ill-conditioned, and the worst cases all have the same condition number. */
const CONDITION_NUMBERS = [1, 3, 10, 30, 100, 300, 1000, 3000, 10_000];
const SCENARIOS_PER_CONDITION_NUMBER = 2;
/** Larger PEPs take seconds. */
const MAX_CONSTRAINTS = 1000;
/** The number of draws per requested problem, since the parameters may not suit every problem. */
const ATTEMPTS = 5;

/**
 * Returns problems that satisfy the hypotheses of a theorem: functions on which its method attains the worst case of
 * the class after 1 to 20 iterations (if there is a PEP), its tight examples, problems with condition numbers from 1 to
 * 10,000, and random instances of the scenarios. Run your solver on them, and pass its iterates to
 * {@link checkIterate}.
 *
 * @experimental
 * @throws {@link InstanceError} if the theorem assumes a network or a compressor.
 * @example
 * testProblems('momentum/nesterov-convex', { count: 5 }).map(({ origin, constants }) => [origin, constants.L]);
 */
export function testProblems<Id extends string>(
  theorem: TheoremInput<Id>,
  options: TestProblemsOptions = {},
  control?: Control,
): TestProblem[] {
  const { library, scenarios, draw, simpler, special } = theoremProblems(theorem, options);
  const { count = 50, seed = 1, simplerThan } = options;
  if (simplerThan) return [...take(simpler(simplerThan), count)];
  const random: TestProblem[] = [];
  // There may be more scenarios than problems.
  const order = shuffled(scenarios.length, stream(seed, 'scenarios'));
  let rejection: InstanceError | undefined;
  for (let i = 0; random.length < count && i < ATTEMPTS * count; i++)
    try {
      const objective = drawFromScenario(library, scenarios[order[i % order.length]], hash(seed, i), []);
      random.push(draw(objective, hash(seed, i)));
    } catch (error) {
      if (!(error instanceof InstanceError)) throw error;
      rejection ??= error;
    }
  const problems = [...special(control), ...random];
  if (problems.length > 0) return problems;
  throw rejection ?? new InstanceError({ where: 'count', problem: 'there is no problem to test on' });
}

/** The sources of the problems of a theorem. */
export interface TheoremProblems {
  readonly library: Library;
  readonly assumptions: readonly Requirement[];
  /** The scenarios whose objectives satisfy the assumptions. */
  readonly scenarios: readonly string[];
  /** The parameters that neither the theorem nor the options determine. */
  readonly free: readonly string[];
  /** Draws the noise and the free parameters. @throws {@link InstanceError} if the result violates the hypotheses. */
  draw(objective: ProblemReference, seed: number): TestProblem;
  /** Yields the simplifications of a problem that satisfy the hypotheses and keep the fixed values. */
  simpler(problem: TestProblemReference): Generator<TestProblem>;
  /** Returns the problem with another horizon, or nothing if that violates the hypotheses. */
  withHorizon(problem: TestProblem, T: number): TestProblem[];
  /** Computes the worst-case functions, and adds the theorem's tight examples and a range of condition numbers. */
  special(control?: Control): TestProblem[];
}

/** @throws {@link InstanceError} if the theorem assumes a network or a compressor. */
export function theoremProblems(theorem: TheoremInput, options: TestProblemsOptions): TheoremProblems {
  const loaded = resolveTheorem(theorem, options, ['count', 'seed', 'set', 'steps', 'simplerThan']);
  const underTest = theoremUnderTest(loaded.id, loaded.theorem, loaded.library);
  const { library } = underTest;
  const { assumptions, tight, horizon } = underTest.theorem;
  expectSolverSetting(underTest);
  const scenarios = objectivesSatisfying(library, assumptions);
  const fixed = parametersOf(underTest, { params: options.set, horizon: options.steps });
  const free = unsetParameters(underTest, fixed);
  const defaultHorizon: Values = free.includes('T') ? {} : { T: horizon[1] };
  const toTestCase = (problem: TestProblemReference) =>
    testCaseOn(underTest, problem, { ...defaultHorizon, ...problem.set });
  const toReference = ({ instance, parameters }: TestCase) => ({
    ...instance.objective!,
    noiseModel: instance.noise,
    set: { ...Object.fromEntries(Object.entries(parameters).filter(([name]) => free.includes(name))), ...fixed },
  });

  function describe(testCase: TestCase, origin: string, changed: Values = {}): TestProblem {
    const reference = toReference(testCase);
    const problem = { ...reference, set: { ...reference.set, ...changed } };
    const { set, noiseModel } = problem;
    const { constants, parameters } = describeCase(underTest, toTestCase(problem));
    const description = describeProblem(library, problem, assumptions);
    return {
      ...description,
      constants: { ...description.constants, ...constants, ...parameters, ...set },
      origin,
      set,
      ...(noiseModel && { noiseModel: structuredClone(noiseModel) }),
    };
  }

  function draw(problem: TestProblemReference, seed: number, origin = 'random'): TestProblem {
    const given = { instance: instanceOf(problem), parameters: { ...defaultHorizon, ...problem.set, ...fixed } };
    return describe(drawMissingParts(underTest, given, seed), origin);
  }

  function* simpler(problem: TestProblemReference): Generator<TestProblem> {
    const original = toTestCase(problem);
    for (const testCase of simplerTestCases(underTest, original)) {
      const changed = Object.keys(original.parameters).filter(
        (name) => testCase.parameters[name] !== original.parameters[name],
      );
      if (changed.every((name) => free.includes(name))) yield* ifAdmissible(() => describe(testCase, 'shrunk'));
    }
  }

  /** Yields an instance of each scenario that has the field `kappa` and admits this value, in random order. */
  function* withConditionNumber(kappa: number): Generator<TestProblem> {
    const seed = hash(options.seed ?? 1, kappa);
    for (const index of shuffled(scenarios.length, stream(seed, 'scenarios'))) {
      const scenario = scenarios[index];
      const generator = library.scenarios[scenario].instance;
      const drawn = Object(sample(generator, seed));
      if (!('kappa' in drawn)) continue;
      yield* ifAdmissible(() => {
        const instance = { ...drawn, kappa };
        checkHypotheses(generator, instance, scenario);
        return draw({ scenario, instance }, seed, `kappa = ${kappa}`);
      });
    }
  }

  function special(control?: Control): TestProblem[] {
    const examples = tight.map((declared) => ['tight example', resolveDeclaredCase(underTest, declared)] as const);
    // The user's assumptions can give the same theorem another meaning.
    const findWorst = options.assumptions ? worstFunctions : cachedWorstFunctions;
    const hardest = (library.testedScenarios ? [] : [...findWorst(underTest, fixed, control), ...examples])
      .filter(([, { instance }]) => instance.objective)
      .flatMap(([origin, testCase], i) =>
        ifAdmissible(() => draw(toReference(testCase), hash(options.seed ?? 1, i), origin)),
      );
    const conditioned = CONDITION_NUMBERS.flatMap((kappa) => [
      ...take(withConditionNumber(kappa), SCENARIOS_PER_CONDITION_NUMBER),
    ]);
    return [...hardest, ...conditioned];
  }

  const withHorizon = (problem: TestProblem, T: number) =>
    ifAdmissible(() => describe(toTestCase(problem), problem.origin, { T }));

  return { library, assumptions, scenarios, free, draw, simpler, withHorizon, special };
}

function* take<T>(items: Iterator<T>, count: number): Generator<T> {
  for (let i = 0; i < count; i++) {
    const { done, value } = items.next();
    if (done) return;
    yield value;
  }
}

/** Returns a list with the problem, which is empty if the problem is rejected. */
export function ifAdmissible<T>(build: () => T): T[] {
  try {
    return [build()];
  } catch (error) {
    if (error instanceof InstanceError) return [];
    throw error;
  }
}

const instanceOf = ({ scenario, instance, noiseModel }: TestProblemReference): TestCase['instance'] => ({
  objective: { scenario, instance },
  ...(noiseModel && { noise: noiseModel }),
});

/**
 * Draws the noise and the parameters that a test case lacks. @throws {@link InstanceError} if none fit its objective.
 */
function drawMissingParts(underTest: TheoremUnderTest, { instance, parameters }: TestCase, seed: number): TestCase {
  const fitting = scenarioCombinations(underTest).filter(({ parts }) =>
    parts.some(([, name]) => name === instance.objective?.scenario),
  );
  const combination =
    fitting.length > 0 ? fitting[(hash(seed, 'noise') >>> 0) % fitting.length] : combinationOf(underTest, {}, instance);
  const given = { instance: { ...AS_GIVEN, ...instance }, parameters };
  return rejectUnfit(underTest, () => drawTestCase(underTest, combination, seed, 0, undefined, given, ATTEMPTS));
}

/** If no parameters fit a given problem, the error is in that problem and not in the theorem. */
function rejectUnfit(underTest: TheoremUnderTest, build: () => TestCase): TestCase {
  try {
    return build();
  } catch (error) {
    if (error instanceof AttemptsExhausted)
      throw new InstanceError({ where: `theorem ${underTest.id}`, problem: error.problem });
    throw error;
  }
}

/** Builds the test case of a theorem on a problem. @throws {@link InstanceError} if it violates the hypotheses. */
export function testCaseOn(underTest: TheoremUnderTest, problem: TestProblemReference, set: Values): TestCase {
  return rejectUnfit(underTest, () => completeTestCase(underTest, { instance: instanceOf(problem), params: set }, 1));
}

/**
 * @throws {@link InstanceError} unless the theorem is about a method on an objective function, with or without noise.
 */
export function expectSolverSetting({ id, theorem, library }: TheoremUnderTest): void {
  expectMethod(id, theorem);
  // Its claims may be about variables that a list of iterates does not have.
  if (theorem.system)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `a solver's iterates cannot be compared with the claims, because the method has ${theorem.system.feature}`,
    });
  const other = requirementsOf(library, theorem, id).find(
    ({ assumption }) => !['objective', 'noise'].includes(assumption.axis),
  );
  if (other)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `the assumption ${other.requirement.property} is about the ${other.assumption.axis}, but these problems have only an objective function and noise`,
      advice: 'State a theorem whose method is your optimizer, and check that.',
    });
}

type WorstFunction = readonly [origin: string, testCase: TestCase];

/** The worst-case functions by theorem and by fixed values, since a test suite asks for them in each of its tests. */
const worstFunctionCache = new WeakMap<TheoremUnderTest['theorem'], Map<string, WorstFunction[]>>();

function cachedWorstFunctions(underTest: TheoremUnderTest, fixed: Values, control?: Control): WorstFunction[] {
  const byValues = worstFunctionCache.getOrInsertComputed(underTest.theorem, () => new Map<string, WorstFunction[]>());
  const key = JSON.stringify(fixed);
  const functions = byValues.getOrInsertComputed(key, () => [...worstFunctions(underTest, fixed, control)]);
  return structuredClone(functions);
}

/** Yields the worst-case function of the first claim for each horizon at which it can be constructed. */
function* worstFunctions(underTest: TheoremUnderTest, { T, ...symbols }: Values, control?: Control) {
  const report = reporter(control);
  const horizons = [...new Set([...HORIZONS, T ?? 1])].sort((a, b) => a - b);
  let isTooLarge = false;
  const watch = {
    onProgram({ constraints }: { readonly constraints: readonly unknown[] }) {
      isTooLarge = constraints.length > MAX_CONSTRAINTS;
      if (isTooLarge) throw new UnsupportedError('the PEP is too large');
    },
    iterated() {},
  };
  // Formulating a PEP has a cost too, so a long horizon is skipped.
  for (const horizon of horizons.filter((k) => k * k <= MAX_CONSTRAINTS)) {
    if (isTooLarge) return;
    report(`worst-case function at ${iterationText(horizon, underTest.theorem.notation)}`);
    try {
      const { worstFunction } = worstCase(underTest, { horizon, symbols }, { construct: 'rough', watch });
      const trial = worstFunction?.trial;
      const found = trial?.instance.objective;
      if (!worstFunction || !trial || !found) continue;
      for (const scale of START_SCALES) {
        // The minimizer of a constructed function is 0.
        const instance = { ...Object(found.instance), start: worstFunction.start.map((entry) => scale * entry) };
        const origin = `worst case at ${iterationText(horizon, underTest.theorem.notation)}${scale === 1 ? '' : `, start scaled by ${scale}`}`;
        const objective = { scenario: found.scenario, instance };
        yield [origin, { ...trial, instance: { ...trial.instance, objective } }] as const;
      }
    } catch (error) {
      if (!(error instanceof UnsupportedError || error instanceof InstanceError)) throw error;
    }
  }
}

/** Lists the free parameters that `set` does not determine, including the horizon T if the theorem depends on it. */
export function unsetParameters({ theorem, mentioned }: TheoremUnderTest, set: Values): string[] {
  const { parameters } = theorem;
  const given = inEngineSymbols(theorem, set);
  const withValues = [...Object.keys(given), ...determinedParameters(parameters, given)];
  const free = Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula');
  return [...free, ...(mentioned.has('T') ? ['T'] : [])].filter((name) => !withValues.includes(name));
}
