/**
 * Builds the problem and the constants of a test case, and prepares the test case to run in a given arithmetic.
 *
 * A problem has up to four parts, called axes: objective, noise, network and compressor. A scenario generates instances
 * of one part. The setup is the problem that is built from the instances of a test case. In a mode with `moments`, a
 * run computes exact expectations instead of sampling.
 */

import {
  DefinitionError,
  formatValue,
  InstanceError,
  UnsupportedError,
  withoutStackTrace,
} from '../../common/errors.js';
import { lazyRecord } from '../../common/lazy.js';
import { extensibleCopy } from '../../common/records.js';
import { listed } from '../../common/suggestions.js';
import { countWork, withoutCounting } from '../../common/work.js';
import { sampledComponent } from '../../language/ir/build.js';
import { compile, evaluate, freeSymbols, keysOfMeasure, previousKey } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { allStatements, contains, expressionsOf } from '../../language/ir/traverse.js';
import { sharedArena } from '../../numerics/arena.js';
import { precise } from '../../numerics/arithmetic.js';
import { intervals } from '../../numerics/intervals.js';
import { plainKernels } from '../../numerics/kernels.js';
import type { Streams } from '../../numerics/random.js';
import { snappingDecimals } from '../../numerics/snapping.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { stochasticDecimals } from '../../numerics/stochastic.js';
import type { Claim } from '../definitions/claim.js';
import type { DeclaredCase, Measurements, ParameterRule, Theorem } from '../definitions/theorem.js';
import { AXES, type Axis, hasFact, isCondition, type Requirement } from '../problems/assumption.js';
import type { Facts } from '../problems/facts.js';
import { eachComponent } from '../problems/functions/noiseFacts.js';
import { checkHypotheses } from '../problems/generators.js';
import type { Network, Noise, Problem } from '../problems/problem.js';
import type { Objective } from '../problems/problemData.js';
import { type ProblemSetup, UNIFORM_SAMPLING } from '../problems/problemSetup.js';
import { BatchedRuns } from './batchedRuns.js';
import { filled } from './compile/frame.js';
import { type Interpretation, interpretField, interpretFloat, interpretMoments } from './interpret.js';
import { expectMemory } from './memory.js';
import { allFacts, type Library, libraryFor, nameOf, requirementsOf, scenarioNamed } from './registry.js';
import { onTrainingSets, withTrainingParameters } from './training.js';
import { methodParameters, type TrajectoryPlan, trajectory } from './trajectory.js';
import { computeHypothesis, hasMonotoneConstants, premisesOf } from './writtenHypotheses.js';

export const preciseField = precise as unknown as Field;
export { floatField };
/** Evaluates a formula of float64 values, of which it trusts 12 digits. */
export const roughField = snappingDecimals(18) as unknown as Field;

/** Hides the number types, so that the published declarations do not depend on decimal.js. */
const lazyFields = <Name extends string>(makers: Record<Name, () => unknown>) =>
  lazyRecord<Record<Name, unknown>>(makers) as Record<Name, Field>;

/** The arithmetics of a run. A quantity that shrinks with every increase in precision is a rounding error. */
const FIELDS = lazyFields({
  float64: () => floatField,
  precise: () => preciseField,
  '60 digits, snapped': () => snappingDecimals(60),
  '90 digits, rounded up': () => stochasticDecimals(90, 'up'),
  '120 digits, rounded down': () => stochasticDecimals(120, 'down'),
  '180 digits, snapped': () => snappingDecimals(180),
  '240 digits, rounded up': () => stochasticDecimals(240, 'up'),
  '60 digits, intervals': () => intervals(60),
  '240 digits, intervals': () => intervals(240),
  '900 digits, intervals': () => intervals(900),
});
export type Precision = keyof typeof FIELDS;

/**
 * An instance as plain JSON: the data of a scenario for each component, the theorem's own data, and changed constants.
 */
export interface ComposedInstance {
  readonly objective?: NamedInstance;
  readonly noise?: NamedInstance;
  readonly network?: NamedInstance;
  readonly compressor?: NamedInstance;
  readonly own?: unknown;
  /** The factor by which a declared constant is looser than the true one, such as `{ smooth: 1.3 }`. */
  readonly slack?: Readonly<Record<string, number>>;
  /** The arbitrary points of the theorem, such as a comparator, minus the initial point. By default each run draws them. */
  readonly pointOffsets?: readonly (readonly number[])[];
  /** Values that override constants, for an ablation. */
  readonly overrides?: Readonly<Record<string, number>>;
}
/** The name of a scenario, and the data of one of its instances. */
export interface NamedInstance {
  readonly scenario: string;
  readonly instance: unknown;
  /** Set if the data is outside the range that the scenario generates. The constants are then validated before use. */
  readonly beyond?: true;
}

/**
 * A problem instance with values for the theorem's parameters, among them the number of iterations T. It has one scenario
 * instance for each axis, such as the objective and the noise. It is plain JSON, so it can be generated, shrunk and saved.
 */
export interface TestCase {
  readonly instance: ComposedInstance;
  /** The values of the free parameters, and of computed ones that are overridden. */
  readonly parameters: Readonly<Record<string, number>>;
}

/** A theorem under test, with its id and its library. */
export interface TheoremUnderTest {
  readonly id: string;
  readonly theorem: Theorem;
  readonly library: Library;
  /** The symbols that occur in the theorem's formulas. */
  readonly mentioned: ReadonlySet<string>;
}

export function theoremUnderTest(id: string, theorem: Theorem, library: Library): TheoremUnderTest {
  const formulas: Expr[] = [
    ...theorem.where,
    ...Object.values(theorem.with),
    ...Object.values(theorem.parameters).flatMap((rule) =>
      rule.kind === 'formula' ? [rule.formula] : rule.kind === 'range' ? [rule.low, rule.high] : [],
    ),
    ...theorem.claims.flatMap(claimFormulas),
  ];
  // A method that uses a constant of the initial point has it as a parameter without a formula.
  const ofMethod = ['D', 'Delta'].filter((name) => theorem.method?.parameters[name] && !theorem.with[name]);
  return {
    id,
    theorem,
    library: libraryFor(theorem, library),
    mentioned: new Set([...formulas.flatMap((formula) => freeSymbols(formula)), ...ofMethod]),
  };
}

/** The symbols whose values come from a run: the measures at this iteration, at the previous one and at the start. */
export function measuredSymbols({ theorem: { measures } }: TheoremUnderTest): ReadonlySet<string> {
  if (!symbolsByMeasures.has(measures))
    symbolsByMeasures.set(measures, new Set(measures.flatMap(({ symbol }) => keysOfMeasure(symbol))));
  return symbolsByMeasures.get(measures)!;
}

const symbolsByMeasures = new WeakMap<Theorem['measures'], ReadonlySet<string>>();

export function claimFormulas({ left, right, when, scale, quantifier: q }: Claim): Expr[] {
  const inside =
    q.kind === 'in-expectation'
      ? [...(q.range ?? []), q.secondMoment, q.variance, q.least?.term]
      : 'delta' in q
        ? [q.delta]
        : [];
  return [left, right, when, scale, ...inside].filter((formula) => formula !== undefined);
}

/** Names the scenarios of an instance, such as 'convex/huber + noise/gaussian'. */
export function scenarioLabel(instance: ComposedInstance): string {
  const names = AXES.map((axis) => instance[axis]?.scenario).filter((name) => name !== undefined);
  return names.length > 0 ? names.join(' + ') : 'own instance';
}

/**
 * The work that is counted for building a problem and for each of its numbers, for preparing its runs, and for starting
 * a custom computation. Scenarios may cache their data, so they cannot count themselves.
 */
const WORK = { setup: 12_000, entry: 40, preparation: 10_000, computation: 1000 };

/**
 * Builds the components of an instance.
 *
 * @throws InstanceError with the path of the first invalid entry.
 */
export function buildSetup(underTest: TheoremUnderTest, instance: ComposedInstance): ProblemSetup {
  const cached = setups.get(instance);
  const { library, theorem } = underTest;
  const inputs = [library, theorem.instance, theorem.method, theorem.assumptions];
  if (cached?.inputs.every((input, i) => input === inputs[i])) return cached.setup;
  countWork(WORK.setup);
  const created = withoutCounting(() => createSetup(underTest, instance));
  const { objective, network } = created;
  countWork(WORK.entry * ((objective?.dim ?? 0) * (objective?.components?.length ?? 1) + (network?.nodes ?? 0) ** 2));
  const setup = withWrittenHypotheses(underTest, instance, created);
  setups.set(instance, { inputs, setup });
  return setup;
}

/** The same instance is needed when it is generated, validated, run, and run again in high precision. */
const setups = new WeakMap<ComposedInstance, { inputs: readonly unknown[]; setup: ProblemSetup }>();

/** The same objective may be combined with one network after another. */
const problems = new WeakMap<NamedInstance, { library: Library; problem: Problem }>();

/** The number of nodes of a network differs from the number of workers. */
export class SizeMismatch extends InstanceError {}

/** The assumptions that restrict only g(x) - ∇f(x). They still hold if that error is added to another gradient. */
const ABOUT_ERROR_ALONE = ['unbiased', 'bounded-variance', 'additive-noise', 'bounded-noise'];

function createSetup({ theorem, library, id }: TheoremUnderTest, instance: ComposedInstance): ProblemSetup {
  const part = (axis: Axis, problem?: Problem): never | undefined => {
    const located = instance[axis];
    if (!located) return undefined;
    const scenario = scenarioNamed(library, located.scenario, `theorem ${id}, ${axis}`);
    if (scenario.axis !== axis)
      throw new InstanceError({
        where: `theorem ${id}, ${axis}`,
        problem: `the scenario ${located.scenario} generates the ${scenario.axis}, not the ${axis}`,
      });
    if (axis === 'noise' && !problem)
      throw new InstanceError({
        where: `theorem ${id}, noise`,
        problem: `the noise ${located.scenario} needs an objective`,
      });
    if (located.beyond) scenario.instance.check(located.instance, located.scenario, {}, true);
    else checkHypotheses(scenario.instance, located.instance, located.scenario);
    // A noise that needs a finite sum samples its components, and its constants are those of that sample.
    const isOfEach = axis === 'noise' && !scenario.needs.includes('finite-sum') && maySampleComponents(theorem);
    return scenario.build(located.instance, isOfEach ? eachComponent(problem!) : problem) as never;
  };
  if (theorem.instance && (instance.own || !theorem.system))
    checkHypotheses(theorem.instance, instance.own, `theorem ${id}`);
  const { objective: located } = instance;
  const before = located && problems.get(located);
  const objective = before?.library === library ? before.problem : (part('objective') as Problem | undefined);
  // The search tries instances outside a scenario's range, such as more coordinates than a data set has columns.
  if (objective?.minimizer && objective.minimizer.length !== objective.start.length)
    throw new InstanceError({
      where: `theorem ${id}, objective`,
      problem: `the initial point has ${objective.start.length} coordinates, but the minimizer has ${objective.minimizer.length}`,
    });
  if (located && objective) problems.set(located, { library, problem: objective });
  const network = part('network', objective) as Network | undefined;
  const workers = theorem.system?.hasOwnNodes || theorem.training ? undefined : objective?.components?.length;
  if (network && workers !== undefined && network.nodes !== workers)
    throw withoutStackTrace(
      () =>
        new SizeMismatch({
          where: `theorem ${id}, network`,
          problem: `the network has ${network.nodes} nodes, but the objective has ${workers} components`,
          advice: 'Use one node for each component.',
        }),
    );
  const noise: Noise | undefined = part('noise', objective) ?? defaultNoise(theorem, objective);
  const isTransferable =
    noise?.sampling &&
    requirementsOf(library, theorem, `theorem ${id}`, 'all').every(
      ({ assumption, requirement }) => assumption.axis !== 'noise' || ABOUT_ERROR_ALONE.includes(requirement.fact),
    );
  return {
    objective: objective && withArbitraryPoints(objective, instance),
    noise: isTransferable ? { ...noise, isTransferable } : noise,
    network,
    compressor: part('compressor', objective),
    own: instance.own,
  };
}

function withArbitraryPoints(problem: Problem, { pointOffsets }: ComposedInstance): Problem {
  if (pointOffsets === undefined) return problem;
  const { start } = problem;
  const isVector = (value: unknown): boolean =>
    Array.isArray(value) && value.length === start.length && value.every(Number.isFinite);
  if (!Array.isArray(pointOffsets) || !pointOffsets.every(isVector))
    throw new InstanceError({
      where: 'instance, pointOffsets',
      expected: `a list of vectors of length ${start.length}`,
      received: formatValue(pointOffsets),
    });
  return { ...problem, arbitraryPoints: pointOffsets.map((offset) => start.map((entry, i) => entry + offset[i])) };
}

/** Adds the constants of the written-out hypotheses that the problem satisfies. */
function withWrittenHypotheses(
  { library, theorem, id }: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
): ProblemSetup {
  const all = theorem.problem ? [] : requirementsOf(library, theorem, `theorem ${id}`, 'all');
  const directionsOf = (symbol: string) =>
    all.flatMap(({ requirement, assumption }) => assumption.constants?.[requirement.symbols.indexOf(symbol)]?.is ?? []);
  // A symbol of several assumptions gets its loosest value, which must then be valid for each of them.
  const isLoosenable = (symbol: string, fact: string): boolean => {
    const [first, ...others] = directionsOf(symbol);
    return others.every((is) => is === first && is !== 'exact' && hasMonotoneConstants(fact));
  };
  const needs = all
    .map(({ requirement }) => requirement)
    .filter(
      ({ fact, symbols }) => premisesOf(fact).length > 0 && symbols.every((symbol) => isLoosenable(symbol, fact)),
    );
  if (needs.length === 0) return setup;
  // The free constants stay the same while the search and the shrinking change the numbers of an instance.
  const seed = `${scenarioLabel(instance)} ${setup.objective?.dim} ${setup.objective?.components?.length}`;
  const written = needs.flatMap((need) => {
    const constants = computeHypothesis(need, setup, factsOf(library, setup), seed);
    return constants ? [[need.fact, constants] as const] : [];
  });
  return { ...setup, written: Object.fromEntries(written) };
}

/** Tests whether the noise may be added to the gradients of components. A method that is not a rule does not tell. */
function maySampleComponents({ method, system, assumptions }: Theorem): boolean {
  if (system) return system.samplesComponents;
  if (!method?.checked) return hasFact(assumptions, 'finite-sum');
  return allStatements(method.checked.statements)
    .flatMap(expressionsOf)
    .some((expr) => contains(expr, (part) => sampledComponent(part) !== undefined));
}

/** A theorem that samples components does so even if a test case names no noise. Otherwise gradients are then exact. */
function defaultNoise({ assumptions }: Theorem, objective?: Problem): ProblemSetup['noise'] {
  return objective?.components && hasFact(assumptions, 'uniform-sampling') ? UNIFORM_SAMPLING : undefined;
}

/** Returns all properties of a problem setup, declared or implied. */
export function factsOf(library: Library, setup: ProblemSetup): Facts {
  const cached = factsBySetup.get(setup);
  if (cached?.library === library) return cached.facts;
  const declared: Facts = Object.assign({}, ...AXES.map((axis) => setup[axis]?.facts ?? {}), setup.written);
  const facts = withoutCounting(() => allFacts(library, declared));
  factsBySetup.set(setup, { library, facts });
  return facts;
}

const factsBySetup = new WeakMap<ProblemSetup, { library: Library; facts: Facts }>();

/**
 * Returns the values of all constants by symbol: those of the assumptions and scenarios, and D, Delta, kappa, n and d.
 */
export function constantsOf(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const inputs = [underTest, instance, setup, A];
  if (!latest || inputs.some((input, i) => input !== latest!.inputs[i]))
    latest = { inputs, constants: withoutCounting(() => computeConstants(underTest, instance, setup, A)) };
  return extensibleCopy(latest.constants);
}

/** The last result, which is needed again when parameters are generated, validated and used. */
let latest: { readonly inputs: readonly object[]; readonly constants: Record<string, Scalar> } | undefined;

function computeConstants(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const { library, theorem, id, mentioned } = underTest;
  const facts = factsOf(library, setup);
  const constants: Record<string, Scalar> = {};
  for (const axis of AXES)
    for (const [symbol, value] of Object.entries(setup[axis]?.constants ?? {})) constants[symbol] = A.of(value);
  for (const { requirement, assumption } of requirementsOf(library, theorem, `theorem ${id}`, 'all')) {
    const values = facts[requirement.fact];
    if (values) constants[`@${requirement.fact}`] = A.of(1);
    const loosening = looseningOf(instance, requirement.fact);
    requirement.symbols.forEach((symbol, i) => {
      const override = instance.overrides?.[symbol];
      if (override === undefined && !values) {
        if (isCondition(requirement.property)) constants[symbol] ??= A.of(Number.POSITIVE_INFINITY);
        return;
      }
      const is = assumption.constants?.[i]?.is;
      const slack = is === 'exact' ? 1 : loosening;
      const value = override ?? (is === 'lower' ? values[i] / slack : values[i] * slack);
      const old = constants[symbol];
      // If two assumptions use the same symbol, the looser of the two bounds is valid for both.
      const order = old === undefined ? 0 : A.compare(old, A.of(value));
      constants[symbol] = (is === 'upper' && order > 0) || (is === 'lower' && order < 0) ? old : A.of(value);
    });
  }
  for (const [symbol, value] of Object.entries(theorem.counts?.(setup.own) ?? {})) constants[symbol] = A.of(value);
  const problem = setup.objective;
  if (problem) {
    constants.d = A.of(problem.dim);
    for (const [symbol, of] of Object.entries(problem.ofStart ?? {})) constants[symbol] = atStart(of, problem, A);
    if (problem.components) constants.n = A.of(countComponents(theorem, setup));
    if (mentioned.has('D') && problem.minimizer) constants.D ??= distance(A, problem.start, problem.minimizer);
    if (mentioned.has('Delta') && problem.minimum !== undefined && problem.objective)
      constants.Delta ??= initialGap(problem, A);
  }
  for (const [symbol, value] of Object.entries(instance.overrides ?? {})) constants[symbol] = A.of(value);
  if (constants.L && constants.mu) constants.kappa = A.div(constants.L, constants.mu);
  return Object.assign(constants, theorem.system?.constants(setup, A, constants));
}

/** Returns n. For a training set without a network, a parameter of the theorem replaces it. */
const countComponents = ({ training }: Theorem, { network, objective }: ProblemSetup): number =>
  (training && (training.sizes?.n ?? network?.nodes)) ?? objective!.components!.length;

const looseningOf = ({ slack }: ComposedInstance, fact: string): number =>
  hasMonotoneConstants(fact) ? (slack?.[fact] ?? 1) : 1;

/** Returns the key under which a scope records that an assumption holds. No formula can contain it. */
export function assumedName({ fact }: Requirement): string {
  return `@${fact}`;
}

function distance(A: Field, x: readonly number[], y: readonly number[]): Scalar {
  return A.sqrt(x.reduce((sum, xi, i) => A.add(sum, A.pow(A.sub(A.of(xi), A.of(y[i])), A.of(2))), A.of(0)));
}

/** Tuning asks for the constants of one problem many times, and on data each gap is a pass over all examples. */
let latestGap: { readonly problem: Problem; readonly A: Field; readonly gap: Scalar } | undefined;

function initialGap(problem: Problem, A: Field): Scalar {
  if (latestGap?.problem === problem && latestGap.A === A) return latestGap.gap;
  const { objective, proximal, start } = problem;
  const h = proximal ? proximal.value(A, start.map(A.of)) : A.of(0);
  const gap = A.sub(A.add(atStart(objective!, problem, A), h), A.of(problem.minimum!));
  latestGap = { problem, A, gap };
  return gap;
}

function atStart(of: Objective, { start }: Problem, A: Field): Scalar {
  return A === floatField
    ? (of.float64(plainKernels).value(plainKernels.copyIn(start)) as unknown as Scalar)
    : (of.over?.(A) ?? throwFloatOnly()).value(start.map(A.of));
}

function throwFloatOnly(): never {
  throw new UnsupportedError('the problem is known to float64 accuracy only');
}

/**
 * Returns the constants and the parameters. Computed parameters are evaluated in the arithmetic, in their declared
 * order.
 */
export function scopeOf(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const { theorem, id } = underTest;
  const scope = constantsOf(underTest, testCase.instance, setup, A);
  if (testCase.parameters.T !== undefined) scope.T = A.of(testCase.parameters.T);
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    const given = testCase.parameters[name];
    if (given !== undefined) scope[name] = exactEnd(rule, given, scope, A) ?? A.of(given);
    else if (rule.kind === 'formula') scope[name] = compile(rule.formula, A)(scope);
    else
      throw new InstanceError({
        where: `theorem ${id}`,
        problem: `the test case has no value for the parameter ${name}`,
        source: formatValue(testCase.parameters),
      });
  }
  return scope;
}

/**
 * Returns the end of a range in high precision if a value equals it in float64. The float64 value of 2/L could lie
 * outside the range.
 */
function exactEnd(rule: ParameterRule, given: number, scope: Record<string, Scalar>, A: Field): Scalar | undefined {
  if (rule.kind !== 'range' || A === floatField) return undefined;
  for (const end of [rule.low, rule.high]) {
    const value = compile(end, A)(scope);
    const off = Math.abs(A.toNumber(A.sub(value, A.of(given))));
    if (off > 0 && off <= 2 * Number.EPSILON * Math.abs(given)) return value;
  }
  return undefined;
}

/** The arithmetic of a run. With `moments`, its rows are exact expectations. */
export type Mode = Precision | `${Precision} moments`;

/** The result of one run: the values of the constants and parameters (`scope`), and the table of measurements. */
export interface Observed {
  readonly A: Field;
  readonly scope: Readonly<Record<string, Scalar>>;
  readonly rows: readonly Measurements[];
  readonly roundingErrors: readonly Readonly<Record<string, number>>[];
}

/** A test case that is built once for one mode, and can be run many times. */
export interface Prepared {
  readonly A: Field;
  readonly scope: Readonly<Record<string, Scalar>>;
  /** @param isOneOfMany - Skips the rounding errors, which the caller has from an earlier run. */
  run(streams: Streams, at?: readonly number[], isOneOfMany?: boolean, until?: TrajectoryPlan['until']): Observed;
  /** Announces the next runs, so that an external optimizer can execute them in one batch. */
  expect?(runs: readonly Streams[]): void;
}

/** The problem of a method that minimizes nothing, such as gossip. */
const NO_OBJECTIVE: Problem = { dim: 1, start: [0], facts: {} };

/**
 * Prepares a test case for running in one mode.
 *
 * @throws UnsupportedError if the mode does not support the theorem.
 */
export function prepare(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  mode: Mode,
  transform: (setup: ProblemSetup) => ProblemSetup = (setup) => setup,
): Prepared {
  const { theorem } = underTest;
  expectSteps(underTest, testCase.parameters.T);
  countWork(WORK.preparation);
  const setup = transform(buildSetup(underTest, testCase.instance));
  const A = FIELDS[mode.replace(' moments', '') as Precision];
  const scope = scopeOf(underTest, testCase, setup, A);
  if (theorem.observe) {
    let ready: (() => Interpretation) | undefined;
    const machine = (): Interpretation => {
      ready ??= cachedInterpretation(setup, mode, A);
      return ready();
    };
    return {
      A,
      scope,
      run(streams) {
        countWork(WORK.computation);
        // Refresh the data outside the run, so that it stays in the arena for the next one.
        ready?.();
        return observeCustom(underTest, setup, { scope, A, mode, machine }, streams);
      },
    };
  }

  const objective = setup.objective ?? NO_OBJECTIVE;
  const isTrained = theorem.training !== undefined;
  const interpretation = cachedInterpretation(setup.objective ? setup : { ...setup, objective }, mode, A, (whole) =>
    isTrained ? onTrainingSets(whole, theorem, scope) : whole,
  );
  const horizon = testCase.parameters.T;
  const previous = theorem.measures.some(({ symbol }) => underTest.mentioned.has(previousKey(symbol)));
  let steps: number[] | undefined;
  const everyStep = (): number[] => (steps ??= filled(horizon + 1, (k) => k));
  const method = theorem.method!;
  const parameters = methodParameters(method, theorem.with, scope, A);
  const batched = method.outside && !isTrained ? new BatchedRuns(method, parameters, horizon) : undefined;
  let started: Record<string, Scalar> | undefined;
  return {
    A,
    scope,
    expect: batched && ((runs) => batched.runAll(runs, interpretation(), objective)),
    run(streams, at = everyStep(), isOneOfMany = false, until = undefined) {
      const roundingErrors = mode === 'float64' && !isOneOfMany;
      const plan = {
        method: batched?.methodOf(streams) ?? method,
        parameters,
        measures: theorem.measures,
        at,
        horizon,
        previous,
        roundingErrors,
        until,
      };
      const ready = interpretation();
      const result = sharedArena().during(() => trajectory(plan, objective, scope, ready, streams));
      const { initial, rows } = result;
      // The runs of a test case nearly always have the same initial values, and then use one scope.
      for (const symbol in initial) if (started?.[symbol] !== initial[symbol]) started = undefined;
      started ??= Object.assign(extensibleCopy(scope), initial);
      return { A, scope: started, rows, roundingErrors: result.roundingErrors };
    },
  };
}

/** @throws InstanceError if the horizon is missing, invalid or too large for the memory. */
function expectSteps({ theorem, id }: TheoremUnderTest, steps: number | undefined): void {
  if (steps === undefined && !theorem.method) return;
  const where = `theorem ${id}`;
  if (!Number.isInteger(steps) || steps! < 0)
    throw new InstanceError({
      where,
      problem:
        steps === undefined
          ? 'the test case has no horizon T'
          : `the horizon T must be a nonnegative integer, not ${formatValue(steps)}`,
      advice: 'Give it after the instance: on(quadratic({ ... }), { T: 10 }).',
    });
  expectMemory(where, 1, steps!);
}

/** Returns an interpretation for many runs. In float64, its data stays in the arena as long as there is space. */
function cachedInterpretation(
  setup: ProblemSetup,
  mode: Mode,
  A: Field,
  restrict = (whole: Interpretation) => whole,
): () => Interpretation {
  if (mode === 'float64') {
    const get = sharedArena().keep(() => withoutCounting(() => restrict(interpret(setup, mode, A))));
    get();
    return get;
  }
  const interpretation = withoutCounting(() => restrict(interpret(setup, mode, A)));
  return () => interpretation;
}

function interpret(setup: ProblemSetup, mode: Mode, A: Field): Interpretation {
  if (mode === 'float64') return interpretFloat(setup, sharedArena());
  return mode.endsWith('moments') ? interpretMoments(setup, A) : interpretField(setup, A);
}

function observeCustom(
  { theorem, id }: TheoremUnderTest,
  setup: ProblemSetup,
  { scope, A, mode, machine }: Pick<Prepared, 'scope' | 'A'> & { mode: Mode; machine: () => Interpretation },
  streams: Streams,
): Observed {
  if (mode.endsWith('moments'))
    throw new UnsupportedError('the theorem defines a custom computation, which computes its own expectations');
  if (mode !== 'float64' && theorem.precision === 'float64')
    throw new UnsupportedError('the computation works in float64 only');
  const number = (symbol: string): number => {
    const value = scope[symbol];
    if (value === undefined)
      throw new DefinitionError({
        where: `theorem ${id}`,
        problem: `the computation uses the unknown symbol "${symbol}"`,

        advice: `Known here: ${listed(Object.keys(scope))}.`,
      });
    return A.toNumber(value);
  };
  const context = { streams, parameters: scope, constants: scope, A, number, machine };
  const { constants, rows, roundingErrors = {} } = sharedArena().during(() => theorem.observe!(setup, context));
  // In float64 a number is its own scalar.
  const lift = (measurements: Measurements): Measurements =>
    A === floatField
      ? measurements
      : Object.fromEntries(
          Object.entries(measurements).map(([symbol, value]) => [
            symbol,
            typeof value === 'number' ? A.of(value) : value,
          ]),
        );
  return {
    A,
    scope: Object.assign(extensibleCopy(scope), lift(constants)),
    rows: rows.map(lift),
    roundingErrors: rows.map(() => roundingErrors),
  };
}

/** Converts a test case from a theorem file to plain JSON. */
export function composeInstance(library: Library, declaredCase: DeclaredCase): ComposedInstance {
  const located = (axis: Axis): Partial<ComposedInstance> => {
    const component = declaredCase[axis];
    return component ? { [axis]: { scenario: nameOf(library, component.scenario), instance: component.instance } } : {};
  };
  return {
    ...Object.assign({}, ...AXES.map(located)),
    ...(declaredCase.own === undefined ? {} : { own: declaredCase.own }),
    ...(declaredCase.overrides ? { overrides: declaredCase.overrides } : {}),
  };
}

export function resolveDeclaredCase(underTest: TheoremUnderTest, given: DeclaredCase): TestCase {
  const declaredCase = underTest.theorem.training ? withTrainingParameters(underTest.theorem, given) : given;
  const instance = composeInstance(underTest.library, declaredCase);
  const { parameters = {}, formulas } = declaredCase;
  if (!formulas) return { instance, parameters };
  const mentioned = new Set([...underTest.mentioned, ...Object.values(formulas).flatMap(freeSymbols)]);
  const scope = {
    ...constantsOf({ ...underTest, mentioned }, instance, buildSetup(underTest, instance), floatField),
    ...parameters,
  } as Record<string, number>;
  for (const [name, rule] of Object.entries(underTest.theorem.parameters)) {
    const formula = formulas[name] ?? (rule.kind === 'formula' ? rule.formula : undefined);
    if (formula && parameters[name] === undefined) scope[name] = evaluate(formula, scope);
  }
  return {
    instance,
    parameters: { ...parameters, ...Object.fromEntries(Object.keys(formulas).map((name) => [name, scope[name]])) },
  };
}
