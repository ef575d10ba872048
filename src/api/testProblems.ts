/** The use case `testProblems`: problems on which to test an implementation of a theorem's method. */

import { InstanceError, UnsupportedError } from '../common/errors.js';
import { iterationText } from '../language/print/notation.js';
import { hash } from '../numerics/random.js';
import { worstCase } from '../pep/worstCase.js';
import { determinedParameters } from '../simulation/bindParameters.js';
import { composeInstance, type TestCase, type TheoremUnderTest, theoremUnderTest } from '../simulation/experiment.js';
import { type Library, requirementsOf } from '../simulation/registry.js';
import { completeTestCase } from '../simulation/userTestCase.js';
import { describeCase } from '../testing/describeTestCase.js';
import { type Control, reporter } from './control.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import {
  describeProblem,
  drawFromScenario,
  objectivesSatisfying,
  type ProblemDescription,
  type ProblemReference,
} from './problems.js';

type Values = Readonly<Record<string, number>>;

/** The options of {@link testProblems}. */
export interface TestProblemsOptions extends UserDefinitions {
  /** The number of random problems. Default 50. */
  readonly count?: number;
  /** The random seed. Default 1. */
  readonly seed?: number;
  /** A value for each parameter that the theorem does not prescribe. */
  readonly set?: Values;
  /** The horizon T. It is required if the step size or the bound depends on T. */
  readonly steps?: number;
}

/** A problem that satisfies the hypotheses of a theorem. Its `constants` include the parameters, such as the step size. */
export interface TestProblem extends ProblemDescription {
  /** How it was found: 'worst case at k = 5', 'tight example' or 'random'. */
  readonly origin: string;
  /** The values of the free parameters, and the horizon T if it was given. */
  readonly set: Values;
}

/** The worst-case function changes with the horizon. Together, those of these horizons also expose a method that is slightly slower. */
const HORIZONS = [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20];
/** A closer start fills the gaps between the worst cases of consecutive horizons. */
const START_SCALES = [1, 0.9, 0.8];
/** Larger PEPs take seconds. */
const MAX_CONSTRAINTS = 1000;
/** The number of draws per requested problem, since the parameters may not suit every problem. */
const ATTEMPTS = 5;

/**
 * Returns problems that satisfy the hypotheses of a theorem: functions on which its method attains the worst case of the class
 * after 1 to 20 iterations (if there is a PEP), its tight examples, and random instances of every scenario. Run your solver on
 * them, and pass its iterates to {@link checkIterate}.
 *
 * @throws {@link InstanceError} if the theorem assumes noise or a network, or a parameter has no value.
 * @example
 * testProblems('momentum/nesterov-convex', { count: 5 }).map(({ origin, constants }) => [origin, constants.L]);
 */
export function testProblems(
  theorem: TheoremInput,
  options: TestProblemsOptions = {},
  control?: Control,
): TestProblem[] {
  const { library, scenarios, describe, special } = theoremProblems(theorem, options);
  const { count = 50, seed = 1 } = options;
  const random: TestProblem[] = [];
  let rejection: InstanceError | undefined;
  for (let i = 0; random.length < count && i < ATTEMPTS * count; i++)
    try {
      random.push(describe(drawFromScenario(library, scenarios[i % scenarios.length], hash(seed, i), [])));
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
  /** The scenarios whose objectives satisfy the assumptions. */
  readonly scenarios: readonly string[];
  /** @throws {@link InstanceError} if the problem violates the hypotheses. */
  describe(problem: ProblemReference): TestProblem;
  /** Computes the worst-case functions, and adds the theorem's tight examples. */
  special(control?: Control): TestProblem[];
}

/** @throws {@link InstanceError} if the theorem assumes noise or a network, or a parameter has no value. */
export function theoremProblems(theorem: TheoremInput, options: TestProblemsOptions): TheoremProblems {
  const loaded = resolveTheorem(theorem, options, ['count', 'seed', 'set', 'steps']);
  const underTest = theoremUnderTest(loaded.id, loaded.theorem, loaded.library);
  const { library } = underTest;
  const { assumptions, tight, horizon } = underTest.theorem;
  const set = { ...options.set, ...(options.steps !== undefined && { T: options.steps }) };
  expectDeterministicSetting(underTest, set);
  const describe = (problem: ProblemReference, origin = 'random'): TestProblem => {
    const { constants, parameters } = describeCase(
      underTest,
      testCaseOn(underTest, problem, { T: horizon[1], ...set }),
    );
    const description = describeProblem(library, problem, assumptions);
    return {
      ...description,
      constants: { ...description.constants, ...constants, ...parameters, ...set },
      origin,
      set,
    };
  };
  const admit = (problem: ProblemReference | undefined, origin: string): TestProblem[] => {
    try {
      return problem ? [describe(problem, origin)] : [];
    } catch (error) {
      if (error instanceof InstanceError) return [];
      throw error;
    }
  };
  return {
    library,
    scenarios: objectivesSatisfying(library, assumptions),
    describe,
    special: (control) => [
      ...[...worstFunctions(underTest, set, control)].flatMap(([origin, problem]) => admit(problem, origin)),
      ...tight.flatMap((declaredCase) => admit(composeInstance(library, declaredCase).objective, 'tight example')),
    ],
  };
}

/** Builds the test case of a theorem on a problem. @throws {@link InstanceError} if it violates the hypotheses. */
export function testCaseOn(
  underTest: TheoremUnderTest,
  { scenario, instance }: ProblemReference,
  set: Values,
): TestCase {
  return completeTestCase(underTest, { instance: { objective: { scenario, instance } }, params: set }, 1);
}

/** @throws {@link InstanceError} unless an objective function and `set` determine the run that the theorem describes. */
export function expectDeterministicSetting(underTest: TheoremUnderTest, set: Values): void {
  const { id, theorem, library, mentioned } = underTest;
  expectMethod(id, theorem);
  const other = requirementsOf(library, theorem, id).find(({ assumption }) => assumption.axis !== 'objective');
  if (other)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `the assumption ${other.requirement.property} is about the ${other.assumption.axis}, but these problems have only an objective function`,
      advice: 'State a theorem whose method is your optimizer, and check that.',
    });
  const unset = unsetParameters(underTest, set);
  if (unset.length > 0) throw unsetParametersError(underTest, unset);
  if (mentioned.has('T') && set.T === undefined)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: 'the theorem depends on the horizon T',
      advice: 'Give the number of iterations as `steps`.',
    });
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
      const found = worstFunction?.trial?.instance.objective;
      if (!found) continue;
      for (const scale of START_SCALES) {
        // The minimizer of a constructed function is 0.
        const instance = { ...Object(found.instance), start: worstFunction.start.map((entry) => scale * entry) };
        const origin = `worst case at ${iterationText(horizon, underTest.theorem.notation)}${scale === 1 ? '' : `, start scaled by ${scale}`}`;
        yield [origin, { scenario: found.scenario, instance }] as const;
      }
    } catch (error) {
      if (!(error instanceof UnsupportedError || error instanceof InstanceError)) throw error;
    }
  }
}

/** @throws {@link InstanceError} unless the theorem is about a method on a class of functions. */
export function expectMethod(id: string, { method, problem, instance }: TheoremUnderTest['theorem']): void {
  if (!method || problem || instance)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: 'the theorem defines its own experiment or function, so it cannot run on another problem',
    });
}

/** Lists the parameters that have a range but no value, either given or determined by a definition. */
function unsetParameters(
  { theorem: { parameters } }: TheoremUnderTest,
  set: Readonly<Record<string, number>>,
): string[] {
  const withValues = [...Object.keys(set), ...determinedParameters(parameters, set)];
  return Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula' && !withValues.includes(name));
}

const unsetParametersError = ({ id }: TheoremUnderTest, names: readonly string[]): InstanceError =>
  new InstanceError({
    where: `theorem ${id}`,
    problem: `the theorem does not prescribe ${names.join(' and ')}`,
    advice: `Give ${names.length > 1 ? 'them values' : 'it a value'}.`,
  });
