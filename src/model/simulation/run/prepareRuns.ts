/**
 * Prepares a test case once, so that it can be run many times with different random streams.
 *
 * The setup is the built problem, and an interpretation is its vector space and oracles in an arithmetic `A`. Float64
 * vectors live in the arena, a block of memory that all runs share. A run returns rows of measurements, usually one for
 * each iteration.
 */

import { DefinitionError, formatValue, InstanceError, UnsupportedError } from '../../../common/errors.ts';
import { listed } from '../../../common/suggestions.ts';
import { countWork, withoutCounting } from '../../../common/work.ts';
import { keysOfMeasure, previousKey } from '../../../language/ir/formula.ts';
import { contains, isQuery } from '../../../language/ir/traverse.ts';
import { sharedArena } from '../../../numerics/arena.ts';
import type { Streams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import type { Measurements, Observer } from '../../definitions/subject.ts';
import type { MethodTheorem } from '../../definitions/theorem.ts';
import type { Problem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { FIELDS, type Precision } from '../arithmetics.ts';
import { filled } from '../compile/frame.ts';
import { BYTES_PER_ROW, expectMemory } from '../memory.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import { type Interpretation, interpretField, interpretFloat, interpretMoments } from '../setup/interpret.ts';
import { requirementsOf } from '../setup/registry.ts';
import { scopeOf } from '../setup/symbolValues.ts';
import type { TestCase } from '../setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../setup/theoremUnderTest.ts';
import { onTrainingSets } from '../setup/training.ts';
import { expectMoments, guardedMeasures } from './admitMoments.ts';
import { BatchedRuns } from './batchedRuns.ts';
import { methodParameters } from './methodParameters.ts';
import { trajectory } from './trajectory.ts';
import type { TrajectoryPlan } from './trajectoryPlan.ts';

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
  /**
   * @param skipsRounding - Skips the rounding errors: all of them, as when the caller has them from an earlier run, or
   *   those of the rows that pass a test.
   */
  run(
    streams: Streams,
    at?: readonly number[],
    skipsRounding?: boolean | TrajectoryPlan['isClear'],
    until?: TrajectoryPlan['until'],
  ): Observed;
  /** Announces the next runs, so that an external optimizer can execute them in one batch. */
  expect?(runs: readonly Streams[]): void;
}

/** The work that is counted for preparing the runs of a test case, and for starting a custom computation. */
const WORK = { preparation: 10_000, computation: 1000 };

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
  validateHorizon(underTest, testCase.parameters.T);
  countWork(WORK.preparation);
  const setup = transform(buildSetup(underTest, testCase.instance));
  if (mode.endsWith('moments')) expectMoments(underTest, testCase, setup);
  const A = FIELDS[mode.replace(' moments', '') as Precision];
  const scope = scopeOf(underTest, testCase, setup, A);
  const context = { underTest, setup, scope, A, mode };
  if (!theorem.method) return prepareComputation(context, theorem.computation);
  if (theorem.computation) return prepareComputation(context, theorem.computation);
  return prepareMethod(context, theorem, testCase.parameters.T);
}

/** What all runs of a test case share. */
interface RunContext extends Pick<Prepared, 'A' | 'scope'> {
  readonly underTest: TheoremUnderTest;
  readonly setup: ProblemSetup;
  readonly mode: Mode;
}

/** Prepares a theorem that computes its measurements in code. The oracles are built only if that code uses them. */
function prepareComputation(context: RunContext, observe: Observer): Prepared {
  const { setup, scope, A, mode } = context;
  let interpretation: (() => Interpretation) | undefined;
  const machine = (): Interpretation => {
    interpretation ??= cachedInterpretation(setup, mode, A);
    return interpretation();
  };
  return {
    A,
    scope,
    run(streams) {
      countWork(WORK.computation);
      // Refresh the data outside the run, so that it stays in the arena for the next one.
      interpretation?.();
      return runComputation(context, observe, machine, streams);
    },
  };
}

/** Prepares to run the theorem's method for `horizon` iterations. */
function prepareMethod(
  { underTest, setup, scope, A, mode }: RunContext,
  theorem: MethodTheorem,
  horizon: number,
): Prepared {
  const objective = setup.problem ?? NO_OBJECTIVE;
  const isTrained = theorem.training !== undefined;
  const interpretation = cachedInterpretation(
    setup.problem ? setup : { ...setup, problem: objective },
    mode,
    A,
    (whole) => (isTrained ? onTrainingSets(whole, theorem, scope) : whole),
  );
  const needed =
    'minimizer' in objective.facts || objective.minimizer ? theorem.measures : measuresWithoutMinimizer(underTest);
  const measures = mode.endsWith('moments') ? guardedMeasures(underTest, needed) : needed;
  const usesPreviousRow = theorem.measures.some(({ symbol }) => underTest.mentioned.has(previousKey(symbol)));
  let steps: number[] | undefined;
  function everyStep(): number[] {
    if (!steps) expectMemory(`theorem ${underTest.id}`, 1, horizon, BYTES_PER_ROW.measured);
    return (steps ??= filled(horizon + 1, (k) => k));
  }
  const method = theorem.method.external ? withSetting(underTest, theorem.method) : theorem.method;
  const parameters = methodParameters(method, theorem.methodArguments, scope, A);
  const batched = method.external && !isTrained ? new BatchedRuns(method, parameters, horizon) : undefined;
  let scopeWithInitialValues: Record<string, Scalar> | undefined;
  return {
    A,
    scope,
    expect: batched && ((runs) => batched.runAll(runs, interpretation(), objective)),
    run(streams, at = everyStep(), skipsRounding = false, until = undefined) {
      const roundingErrors = mode === 'float64' && skipsRounding !== true;
      const plan = {
        method: batched?.methodOf(streams) ?? method,
        parameters,
        measures,
        at,
        isSample: at === steps,
        horizon,
        previous: usesPreviousRow,
        roundingErrors,
        isClear: typeof skipsRounding === 'function' ? skipsRounding : undefined,
        until,
      };
      const ready = interpretation();
      const result = sharedArena().during(() => trajectory(plan, objective, scope, ready, streams));
      const { initial, rows } = result;
      // The runs of a test case nearly always have the same initial values, and then use one scope.
      for (const symbol in initial)
        if (scopeWithInitialValues?.[symbol] !== initial[symbol]) scopeWithInitialValues = undefined;
      scopeWithInitialValues ??= Object.assign({ ...scope }, initial);
      return { A, scope: scopeWithInitialValues, rows, roundingErrors: result.roundingErrors };
    },
  };
}

/** An update rule says itself whether its gradient is stochastic. Other code is told what the theorem assumes. */
function withSetting({ id, theorem, library, mentioned }: TheoremUnderTest, method: Method): Method {
  const assumesNoise = requirementsOf(library, theorem, id).some(({ assumption }) => assumption.axis === 'noise');
  const setting = { usesHorizon: mentioned.has('T'), hasExactGradients: theorem.claims.length > 0 && !assumesNoise };
  const init: Method['init'] = ({ concrete, ...context }, values) =>
    method.init({ ...context, concrete: concrete && { ...concrete, ...setting } }, values);
  return Object.create(method, { init: { value: init } });
}

/** Leaves out the formulas with x*, unless a claim that does not assume a minimizer needs them. */
function measuresWithoutMinimizer({ id, theorem, library }: TheoremUnderTest) {
  return theorem.measures.filter(({ symbol, expression }) => {
    if (!expression || !contains(expression, (part) => isQuery(part, 'minimizer'))) return true;
    const claims = theorem.claims.filter(({ assumes }) => assumes.every(({ fact }) => fact !== 'minimizer'));
    const { mentioned } = theoremUnderTest(id, { ...theorem, claims }, library);
    return keysOfMeasure(symbol).some((key) => mentioned.has(key));
  });
}

/** @throws InstanceError if the horizon is missing, invalid or too large for the memory. */
function validateHorizon({ theorem, id }: TheoremUnderTest, steps: number | undefined): void {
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
  expectMemory(where, 1, steps!, theorem.method ? BYTES_PER_ROW.skipped : BYTES_PER_ROW.measured);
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

function runComputation(
  { underTest, setup, scope, A, mode }: RunContext,
  observe: Observer,
  machine: () => Interpretation,
  streams: Streams,
): Observed {
  const { theorem, id } = underTest;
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
  const { constants, rows, roundingErrors = {} } = sharedArena().during(() => observe(setup, context));
  // In float64 a number is its own scalar.
  const toArithmetic = (measurements: Measurements): Measurements => {
    if (A === floatField) return measurements;
    const toScalar = (value: Measurements[string]) => (typeof value === 'number' ? A.of(value) : value);
    return Object.fromEntries(Object.entries(measurements).map(([symbol, value]) => [symbol, toScalar(value)]));
  };
  return {
    A,
    scope: Object.assign({ ...scope }, toArithmetic(constants)),
    rows: rows.map(toArithmetic),
    roundingErrors: rows.map(() => roundingErrors),
  };
}
