/**
 * Constructs a function that attains a worst case, simplifies it, and confirms it by running the method.
 *
 * The input is a performance estimation problem (PEP) with its optimal Gram matrix. The function interpolates the
 * points of that solution, and is an instance of a scenario in `scenarios/interpolants`.
 */

import { DefinitionError, InstanceError, UnsupportedError } from '../../../common/errors.ts';
import type { Noise, Problem } from '../../../model/problems/problem.ts';
import type { Precision } from '../../../model/simulation/arithmetics.ts';
import { claimNumber, outsideTheorem, ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../model/simulation/effort.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { trajectory } from '../../../model/simulation/run/trajectory.ts';
import { interpretFloat } from '../../../model/simulation/setup/interpret.ts';
import { scenarioNamed } from '../../../model/simulation/setup/registry.ts';
import {
  type ComposedInstance,
  type NamedInstance,
  scenarioLabel,
  type TestCase,
} from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { sharedArena } from '../../../numerics/arena.ts';
import type { Solution } from '../../../numerics/sdp/sdp.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { runLine } from '../../testing/confirm/counterexample.ts';
import type { FormulatedPep } from '../formulate.ts';
import type { Functions } from '../functions/functions.ts';
import { NoisyGradient } from '../functions/noisyGradient.ts';
import { NoNoise } from '../functions/noNoise.ts';
import { minus } from '../gram/gramVector.ts';
import { STARTS, valueIn } from '../query/symbols.ts';
import { coordinatesOf } from './coordinates.ts';
import { interpolantOf } from './interpolants.ts';
import { operatorInterpolantOf } from './operatorInterpolants.ts';

/**
 * The fraction of the worst case that simplifying the function may lose. It is half of the tolerance for attaining it.
 */
const LOSS = 5e-7;
/** The largest number of runs that simplification spends on removing pieces. */
const MAX_RUNS = 200;
const DIGITS = [2, 3, 4, 5, 6, 7, 8, 9, 10, 12];

/** A function that attains the worst case up to the solver's accuracy. */
export interface WorstFunction {
  readonly dimension: number;
  /**
   * The value that the method reaches on it. It is computed in float64, and again in high precision if it exceeds the
   * worst case.
   */
  readonly simulated: number;
  readonly start: readonly number[];
  /** The scenario, such as 'worst/smooth-convex-interpolant', with the noise if components are sampled. */
  readonly scenario: string;
  /** The function as a test case. It is missing if the worst case also chooses stored points or oracle errors. */
  readonly trial?: TestCase;
  /** The command that repeats the run. */
  readonly replay?: string;
}

export interface WorstFunctionOptions {
  /** The name of the theorem in that command. The default is its id. */
  readonly displayName?: string;
  /** Whether to skip the simplification, which takes up to a few hundred runs. */
  readonly rough?: boolean;
}

/**
 * Builds the worst-case function from the optimal Gram matrix, simplifies it, and runs the method on it.
 *
 * @throws {@link UnsupportedError} if the class has no explicit interpolant.
 */
export function worstFunction(
  underTest: TheoremUnderTest,
  pep: FormulatedPep,
  solution: Solution,
  { displayName = underTest.id, rough = false }: WorstFunctionOptions = {},
): WorstFunction {
  const { value } = solution;
  const { functions } = pep;
  const { noise, losses, operators, inexact, stored } = functions;
  if (losses) throw new UnsupportedError('worst-case online losses are not implemented');
  if (Object.keys(functions.namedSums).length > 0)
    throw new UnsupportedError('worst-case functions other than f and h are not implemented');
  const isOverSet = functions.h && Object.keys(operators).length > 0 && !Object.values(operators).includes(functions.h);
  if (isOverSet) throw new UnsupportedError('worst-case operators on a feasible set are not implemented');
  if (pep.blocks > 1) throw new UnsupportedError('coordinate-dependent worst-case functions are not implemented');
  if (noise instanceof NoisyGradient)
    throw new UnsupportedError('there is no worst-case function for noise that is modeled only by its moments');
  const { vectorOf, found } = coordinatesOf(pep, solution);
  const located = Object.keys(operators).length > 0 ? operatorInterpolantOf : interpolantOf;
  const objective = located(functions, found, vectorOf(pep.start.slice(1)));
  if (!underTest.library.scenarios[objective.scenario])
    throw new UnsupportedError(`the library has no scenario ${objective.scenario}`);
  if (inexact || stored) return withoutTestCase(underTest, pep, objective, vectorOf);
  const sampling = noise === 'sampled' ? { scenario: 'noise/uniform-sampling', instance: {} } : noise?.located;
  const parameters = parametersOf(underTest, pep);
  // Offsets remain valid if the interpolant has moved the origin.
  const pointOffsets = functions.arbitraryPoints.map((point) => vectorOf(minus(point, pep.start).slice(1)));
  const choices = { ...(sampling && { noise: sampling }), ...(pointOffsets.length > 0 && { pointOffsets }) };
  const toTestCase = (instance: unknown): TestCase => ({
    instance: { objective: { ...objective, instance }, ...choices } as ComposedInstance,
    parameters,
  });
  const target = pep.left(value);
  const missed = (instance: unknown): number => {
    const seen = simulated(underTest, pep, toTestCase(instance));
    return seen === undefined ? Number.POSITIVE_INFINITY : relativeMiss(pep, target, seen);
  };
  const { scenario, instance } = objective;
  const small = rough ? instance : simplified(underTest, scenario, instance, missed);
  const testCase = toTestCase(small);
  const inFloats = simulated(underTest, pep, testCase);
  // If the worst case is 0, an excess may be the rounding error of the run.
  const isBeyond = inFloats && (pep.least ? -1 : 1) * (measured(pep, inFloats) - target) > 2 * LOSS * Math.abs(target);
  const seen = (isBeyond && simulated(underTest, pep, withInitialLimits(pep, testCase), 'precise')) || inFloats;
  if (seen === undefined && functions.sum)
    throw new UnsupportedError('the sum of the constructed components is not in its function class');
  // The constants are outside the scenario's ranges, so the method is run directly, without a test case.
  if (seen === undefined) return withoutTestCase(underTest, pep, objective, vectorOf);
  if (!Number.isFinite(seen.left))
    throw new UnsupportedError('the method leaves the constructed feasible set by more than rounding error');
  const attained = measured(pep, seen);
  if (Number.isNaN(attained)) throw new UnsupportedError('both sides of the claim are 0 on the constructed function');
  const { start } = small as { start: readonly number[] };
  const outside = ruledOut(underTest, testCase) !== undefined;
  return {
    dimension: start.length,
    simulated: attained,
    start,
    scenario: scenarioLabel(testCase.instance),
    trial: testCase,
    replay: runLine(displayName, { instance: testCase.instance, params: parameters, outside }),
  };
}

/**
 * In a PEP, D and Delta are upper limits. If the bound depends on the run, the worst case may start closer to the
 * minimizer, and its run is comparable only with the same limits in the bound.
 */
function withInitialLimits({ measuredRight, symbols }: FormulatedPep, testCase: TestCase): TestCase {
  if (measuredRight === 'none') return testCase;
  const overrides = Object.fromEntries(STARTS.filter((name) => name in symbols).map((name) => [name, symbols[name]]));
  return { ...testCase, instance: { ...testCase.instance, overrides } };
}

/**
 * Runs the method on a worst-case function that no test case can describe, such as one with stored points or oracle
 * errors.
 */
function withoutTestCase(
  underTest: TheoremUnderTest,
  pep: FormulatedPep,
  { scenario, instance }: NamedInstance,
  vectorOf: (gramVector: readonly number[]) => number[],
): WorstFunction {
  const { functions } = pep;
  const built = scenarioNamed(underTest.library, scenario, 'worst function').build(instance) as Problem;
  const problem = { ...built, stored: functions.stored?.map((vector) => vectorOf(vector.slice(1))) };
  return {
    dimension: problem.dim,
    simulated: measured(pep, runDirectly(pep, problem, noiseOf(functions, vectorOf))),
    start: problem.start,
    scenario,
  };
}

/** Evaluates both sides of the claim on a problem in float64, averaged over the sample paths. */
function runDirectly({ sides }: FormulatedPep, problem: Problem, noise: Noise | undefined): Sides {
  const arena = sharedArena();
  const { left, right } = sides(floatField, (plan, scope, streams) =>
    arena.during(() => trajectory(plan, problem, scope, interpretFloat({ problem, noise }, arena), streams)),
  );
  return { left: floatField.toNumber(left), right: floatField.toNumber(right) };
}

/** Returns the noise, or the oracle errors, that the worst case has chosen. */
function noiseOf(
  { noise, inexact }: Functions,
  vectorOf: (gramVector: readonly number[]) => number[],
): Noise | undefined {
  if (noise instanceof NoNoise) return noise.noise;
  if (noise === 'sampled') return { facts: {}, sampling: 'uniform' };
  return inexact && { facts: {}, inexact: inexact.replay(vectorOf) };
}

/** Returns the free parameters and the horizon, and the computed parameters that the caller has overridden. */
function parametersOf({ theorem }: TheoremUnderTest, { symbols }: FormulatedPep): TestCase['parameters'] {
  const own = Object.entries(theorem.parameters).filter(([name, rule]) => {
    if (rule.kind !== 'formula') return true;
    const usual = valueIn(rule.formula, symbols);
    return Math.abs(symbols[name] - usual) > 1e-12 * Math.abs(usual);
  });
  return { ...Object.fromEntries(own.map(([name]) => [name, symbols[name]])), T: symbols.T };
}

interface Sides {
  readonly left: number;
  readonly right: number;
}

/** Evaluates both sides of the claim at the horizon by a run. Returns undefined if the instance is not admissible. */
function simulated(
  underTest: TheoremUnderTest,
  { claim: index, symbols }: FormulatedPep,
  testCase: TestCase,
  precision?: Precision,
): Sides | undefined {
  const claim = claimNumber(underTest, index);
  const mode = claim.quantifier.kind === 'in-expectation' ? 'expectation' : 'every-run';
  try {
    if (outsideTheorem(underTest, testCase) !== undefined) return undefined;
    const runner = new TestRunner(underTest, 1, effortOf({}));
    const entry = { testCase, scenario: scenarioLabel(testCase.instance), origin: 'worst' as const };
    return comparisonRecords(runner, claim, entry, { run: 0, mode, precision, step: symbols.T })[0]?.comparison;
  } catch (error) {
    if (error instanceof InstanceError || error instanceof DefinitionError || error instanceof UnsupportedError)
      return undefined;
    throw error;
  }
}

/** Returns the quantity that the PEP maximizes: the left side, the ratio of the sides, or their difference. */
function measured({ measuredRight, bound }: FormulatedPep, { left, right }: Sides): number {
  if (measuredRight === 'none') return left;
  return measuredRight === 'ratio' ? left / right : left - right + bound;
}

/** Returns the relative amount by which a run misses the worst case, or has a different bound. */
function relativeMiss(pep: FormulatedPep, target: number, seen: Sides): number {
  const { bound, measuredRight } = pep;
  const short = Math.abs(measured(pep, seen) - target) / (Math.abs(target) || 1);
  if (measuredRight !== 'none') return short;
  return Math.max(short, Math.abs(seen.right - bound) / (Math.abs(bound) || 1));
}

/**
 * Removes the pieces and the digits that the worst case does not need. A function that already misses it is returned
 * unchanged.
 */
function simplified(
  underTest: TheoremUnderTest,
  scenario: string,
  given: unknown,
  missed: (instance: unknown) => number,
): unknown {
  const shape = scenarioNamed(underTest.library, scenario, 'worst function').instance;
  const most = Math.max(LOSS, 1.01 * missed(given));
  if (most > 2 * LOSS) return given;
  let current = given;
  let runs = 0;
  for (let shorter = true; shorter && runs < MAX_RUNS;) {
    const items = numbersIn(current);
    const found = shape
      .simpler(current)
      .filter((other) => numbersIn(other) < items)
      .find((other) => runs++ < MAX_RUNS && missed(other) <= most);
    shorter = found !== undefined;
    current = found ?? current;
  }
  for (const digits of DIGITS) {
    const rounded = withDigits(current, digits);
    if (missed(rounded) <= most) return rounded;
  }
  return current;
}

function numbersIn(data: unknown): number {
  if (typeof data === 'number') return 1;
  return Object.values(data as object).reduce((count, part) => count + numbersIn(part), 0);
}

/** Rounds all numbers of a JSON value to some significant digits. */
function withDigits<T>(data: T, digits: number): T {
  const text = JSON.stringify(data, (_key, value) =>
    typeof value === 'number' ? Number(value.toPrecision(digits)) + 0 : value,
  );
  return JSON.parse(text) as T;
}
