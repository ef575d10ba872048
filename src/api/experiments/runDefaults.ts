/**
 * Chooses the test case of the command `run` when the caller gives no instance.
 *
 * There are three sources: the theorem's experiment, which sweeps one variable to measure the
 * rate; its tight cases, which attain the bound; and a typical case, which is drawn from scenarios.
 */

import { InstanceError } from '../../common/errors.ts';
import { DEFAULT_RUNS, sweepsIterations } from '../../engines/reproduce/experiment/experiment.ts';
import { sample } from '../../model/problems/generators.ts';
import type { Scenario } from '../../model/problems/scenario.ts';
import { withDefaults } from '../../model/simulation/cases/bindParameters.ts';
import { chooseParameters, type ScenarioCombination } from '../../model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../model/simulation/cases/scenarioCombinations.ts';
import {
  combinationOf,
  completeTestCase,
  parametersOf,
  ruledOut,
  type UserTestCase,
} from '../../model/simulation/cases/userTestCase.ts';
import { buildSetup } from '../../model/simulation/setup/buildSetup.ts';
import { resolveDeclaredCase } from '../../model/simulation/setup/declaredCase.ts';
import { candidates, satisfiesAll } from '../../model/simulation/setup/registry.ts';
import type { ComposedInstance, TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { hash } from '../../numerics/random.ts';
import { declaredExperiments } from './declaredExperiments.ts';
import { moveToImages } from './realDataOfExperiment.ts';
import { recordTestCase } from './recordTestCase.ts';

/** A test case, with the theorem that is run on it and a number of runs that suits it. */
export interface ChosenRun {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  readonly runs?: number;
}

/** The horizon for an experiment that has none of its own. */
const EXPERIMENT_STEPS = 100;

/**
 * One point of the theorem's first experiment. A swept variable may be given like a parameter, and selects its own.
 *
 * @returns undefined if there is no experiment, or if the given values take it outside the hypotheses.
 */
export function experimentRun(underTest: TheoremUnderTest, given: UserTestCase): ChosenRun | undefined {
  const experiments = declaredExperiments(underTest.theorem).map(({ read }) => read(underTest));
  const unknown = Object.keys(Object(given.params)).filter((name) => !(name in underTest.theorem.parameters));
  const declared =
    experiments.find((other) => !sweepsIterations(other) && unknown.includes(other.swept)) ?? experiments.at(0);
  if (!declared) return undefined;
  const experiment = underTest.theorem.training ? moveToImages(declared) : declared;
  const { swept, values, spec } = experiment;
  if (spec.observe) return undefined;
  const { [swept]: sweptValue, ...others } = Object(given.params) as Record<string, number>;
  const fixed = parametersOf(underTest, { ...given, params: swept === 'T' ? given.params : others });
  const value = sweepsIterations(experiment)
    ? (fixed.T ?? Math.max(EXPERIMENT_STEPS, values[0]))
    : (sweptValue ?? values[values.length >> 1]);
  if (value <= 0) return undefined;
  const [{ instance, parameters }] = experiment.casesAt(value);
  const defaults = { ...(underTest.theorem.method && { T: EXPERIMENT_STEPS }), ...parameters };
  const params = withDefaults(underTest.theorem.parameters, fixed, defaults);
  // Only the theorem of the moved experiment knows the population.
  const chosen = experiment === declared ? underTest : experiment.underTest;
  const testCase = completeTestCase(chosen, { instance, params, ignoresHypotheses: true }, 1);
  if (!given.ignoresHypotheses && ruledOut(chosen, testCase) !== undefined) return undefined;
  return { underTest: chosen, testCase, runs: spec.runs ?? DEFAULT_RUNS };
}

/**
 * The longest of the test cases that the theorem lists as tight or as examples.
 *
 * @throws {@link InstanceError} if none has the given horizon. Such an instance is often tight for one horizon only.
 */
export function tightRun(underTest: TheoremUnderTest, given: UserTestCase): ChosenRun {
  const fixed = parametersOf(underTest, given);
  const all = underTest.theorem.tight.map((declaredCase) => resolveDeclaredCase(underTest, declaredCase));
  const horizon = ({ parameters }: TestCase): number => parameters.T ?? 0;
  const [longest] = all
    .filter((testCase) => (fixed.T ?? horizon(testCase)) === horizon(testCase))
    .sort((a, b) => horizon(b) - horizon(a));
  if (!longest)
    throw new InstanceError({
      where: 'tight',
      problem:
        all.length === 0 ? `${underTest.id} lists no tight test case` : `no tight test case has the horizon ${fixed.T}`,
      advice:
        all.length === 0
          ? '`boundlab worst-case` may be able to construct one.'
          : `Their horizons are ${[...new Set(all.map(horizon))].sort((a, b) => a - b).join(', ')}.`,
    });
  const params = withDefaults(underTest.theorem.parameters, fixed, longest.parameters);
  const isChanged = Object.entries(fixed).some(([name, value]) => longest.parameters[name] !== value);
  return {
    underTest,
    testCase: isChanged ? completeTestCase(underTest, { ...given, instance: longest.instance, params }, 1) : longest,
  };
}

/** The positions of the parameters in their ranges. None is given, so each parameter takes the middle of its range. */
const MIDDLE = {};
/** The number of objectives that are compared, and of attempts to satisfy the theorem's conditions on each. */
const OBJECTIVES = 8;
const ATTEMPTS = 40;

/**
 * A random problem with noise, and parameters from the middle of their ranges. The instance of a scenario that is given
 * depends only on its name and the seed, so that different theorems run on the same problem.
 */
export function typicalRun(underTest: TheoremUnderTest, given: UserTestCase, seed: number): ChosenRun {
  const fixed = parametersOf(underTest, given);
  const bases =
    given.scenario === undefined
      ? distinctObjectives(scenarioCombinations(underTest))
      : [combinationOf(underTest, given, undefined)];
  const attempts = bases.map((base) =>
    attemptsOn(underTest, withRichestParts(underTest, base, given.scenario), given, fixed, seed),
  );
  const dimension = ({ instance }: TestCase): number => buildSetup(underTest, instance).problem?.dim ?? 0;
  const admissible = attempts.flatMap(({ best }) => best ?? []).sort((a, b) => dimension(b) - dimension(a));
  const useful = admissible.find((testCase) => hasComparison(underTest, testCase, seed));
  if (useful) return { underTest, testCase: useful };
  // The claims may apply only on a few instances, which the theorem lists.
  const isFree = given.scenario === undefined && Object.keys(fixed).length === 0;
  if (isFree && underTest.theorem.tight.length > 0) return tightRun(underTest, given);
  if (admissible.length > 0) return { underTest, testCase: admissible[0] };
  // This reports the hypothesis that fails, unless the caller ignores the assumptions.
  const first = attempts.find((attempt) => attempt.first)?.first;
  const point = first ? { ...given, instance: first.instance, params: first.parameters } : given;
  return { underTest, testCase: completeTestCase(underTest, point, seed) };
}

function distinctObjectives(all: readonly ScenarioCombination[]): ScenarioCombination[] {
  const objectiveOf = ({ parts }: ScenarioCombination): string | undefined =>
    parts.find(([axis]) => axis === 'objective')?.[1];
  return [...new Map(all.map((setting) => [objectiveOf(setting), setting])).values()].slice(0, OBJECTIVES);
}

/** Replaces the noise, network and compressor by those with the most properties, which fit the most theorems. */
function withRichestParts(
  underTest: TheoremUnderTest,
  { parts }: ScenarioCombination,
  pinned: string | undefined,
): ScenarioCombination['parts'] {
  const { library, theorem, id } = underTest;
  const objective = parts.find(([axis]) => axis === 'objective')?.[2];
  // An idle scenario is the trivial one of its kind, such as no noise.
  const fits = ({ idle, needs }: Scenario): boolean =>
    !idle && (needs.length === 0 || (objective !== undefined && satisfiesAll(library, objective, needs)));
  const axes = candidates(library, theorem, `theorem ${id}`);
  return parts.map((part) => {
    const [axis, name] = part;
    if (axis === 'objective' || name === pinned) return part;
    const { scenarios } = axes.find((other) => other.axis === axis)!;
    const [richest] = scenarios
      .filter(([, scenario]) => fits(scenario))
      .sort(([, a], [, b]) => b.properties.length - a.properties.length);
    return richest ? [axis, ...richest] : part;
  });
}

/** Returns the first test case that satisfies the hypotheses, and the first that could be built at all. */
function attemptsOn(
  underTest: TheoremUnderTest,
  parts: ScenarioCombination['parts'],
  { scenario: pinned }: UserTestCase,
  fixed: TestCase['parameters'],
  seed: number,
): { best?: TestCase; first?: TestCase } {
  const own = underTest.theorem.instance;
  const withMedians = withDefaults(underTest.theorem.parameters, fixed, medianChoices(underTest));
  let first: TestCase | undefined;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const located = parts.map(([axis, name, scenario]) => [
      axis,
      { scenario: name, instance: sample(scenario.instance, hash(seed, name, name === pinned ? 0 : attempt)) },
    ]);
    const instance: ComposedInstance = {
      ...Object.fromEntries(located),
      ...(own && { own: sample(own, hash(seed, attempt)) }),
    };
    const typical = chooseParameters(underTest, instance, MIDDLE, withMedians);
    for (const parameters of [
      typical,
      chooseParameters(underTest, instance, hash(seed, 'parameters', attempt), fixed),
    ]) {
      if (!parameters) continue;
      first ??= { instance, parameters };
      if (ruledOut(underTest, { instance, parameters }) === undefined) return { best: { instance, parameters }, first };
    }
  }
  return { first };
}

/** The values of a choice such as {0.9, 0, 0.5} are in no particular order. */
function medianChoices({ theorem }: TheoremUnderTest): TestCase['parameters'] {
  const entries = Object.entries(theorem.parameters).flatMap(([name, rule]) =>
    rule.kind === 'choice' ? [[name, rule.values.toSorted((a, b) => a - b)[rule.values.length >> 1]]] : [],
  );
  return Object.fromEntries(entries);
}

function hasComparison(underTest: TheoremUnderTest, testCase: TestCase, seed: number): boolean {
  const { runsOf } = recordTestCase(underTest, testCase, { seed, runs: 1 });
  return underTest.theorem.claims.some((claim) => runsOf(claim)[0].some(({ applies }) => applies));
}
