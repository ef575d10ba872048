/**
 * Chooses the problem of a changed experiment: the user's, with the parts that it lacks, or else the experiment's own.
 */

import type { Control } from '../../common/control.ts';
import { DefinitionError } from '../../common/errors.ts';
import type { Curve } from '../../engines/reproduce/curves/curve.ts';
import type { Job } from '../../engines/reproduce/curves/runCurves.ts';
import { USUAL_WORKERS } from '../../engines/reproduce/curves/trainingRuns.ts';
import {
  type DeclaredExperiment,
  showsLinearRate,
  sweepsIterations,
} from '../../engines/reproduce/experiment/experiment.ts';
import { inputAt } from '../../engines/reproduce/plan/declaredExperiment.ts';
import { chooseProblems } from '../../engines/reproduce/plan/problems.ts';
import type { SharedMeasure } from '../../engines/reproduce/plan/sharedMeasure.ts';
import { withScenario } from '../../engines/reproduce/problem/parts.ts';
import { on } from '../../model/definitions/caseSpec.ts';
import { AXES, type Axis } from '../../model/problems/assumption.ts';
import { at, type ScenarioInstance } from '../../model/problems/scenario.ts';
import { type Library, nameOf, requirementsOf } from '../../model/simulation/setup/registry.ts';
import type { NamedInstance } from '../../model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { library as builtIn } from '../handbook.ts';
import { loadFashionMnist } from '../node/fashionMnist.ts';
import { Problem, type Recipe } from '../problem/problem.ts';
import { populationOfImages } from '../problem/realData.ts';
import type { ExperimentOptions } from './experimentOptions.ts';

/** A curve with its options. */
export interface Subject {
  readonly curve: Curve;
  /** The experiment that is written down for its theorem, such as that of a cell. */
  readonly own?: DeclaredExperiment;
  readonly options: ExperimentOptions;
}

/** A curve, the quantity that it shows, and the options that change its experiment. */
export interface Request extends Subject {
  readonly shared: SharedMeasure;
  /** Set if the figure has other curves. */
  readonly isCompared?: boolean;
  /** Set if only the method is changed, so that the points are those of the experiment. */
  readonly keepsSweep?: boolean;
  /** The length of the longest run, in place of that of the experiment. */
  readonly horizon?: number;
  readonly isApproximate?: Job['isApproximate'];
}

export const RING = 'large/uniform-ring';

export const ringOf = (library: Library, n: number): NamedInstance =>
  namedPart(library, at(library.scenarios[RING], { n }));

export function reject(where: string, problem: string, advice?: string): never {
  throw new DefinitionError({ where, problem, advice });
}

/** The facts that a theorem assumes, by the part of the problem that has them. */
export function assumedParts({ loaded }: Curve): { axis: Axis; fact: string; symbols: readonly string[] }[] {
  const needs = loaded ? requirementsOf(loaded.library, loaded.theorem, loaded.id, 'all') : [];
  return needs.map(({ assumption, requirement }) => ({ ...requirement, axis: assumption.axis }));
}

/** Tests whether the components of the objective are workers: they have a network, or each has its own noise. */
export function hasWorkers(curve: Curve): boolean {
  const assumed = assumedParts(curve);
  const has = (name: string): boolean => assumed.some(({ fact }) => fact === name);
  const isNoisySum = has('finite-sum') && has('unbiased') && !has('uniform-sampling');
  return isNoisySum || assumed.some(({ axis }) => axis === 'network');
}

/** @param swept - The value of the swept variable, if the problem depends on it. Default: the last value. */
export function chooseProblem(subject: Subject, swept: Readonly<Record<string, number>>, control?: Control): Problem {
  const { curve, own, options } = subject;
  if (options.on instanceof Problem) return withMissingParts(subject, options.on, control);
  const library = curve.loaded?.library ?? builtIn;
  const scenarios = [...ownCase(own, swept).scenarios, ...givenCase(options, swept).scenarios];
  if (scenarios.some(({ scenario }) => scenario.axis === 'objective')) return composeProblem(library, scenarios);
  if (!curve.loaded) reject('reproduce', 'a method without a theorem needs a given problem', 'Give it as "on".');
  const { id, theorem } = curve.loaded;
  if (theorem.training) return withMissingParts(subject, populationOfImages(loadFashionMnist(), 'logistic'), control);
  const instance = chooseProblems(theoremUnderTest(id, theorem, library), { allowsL1: false }).typical();
  return Problem.fromInstance({ library, instance, source: 'scenario' });
}

/** A later scenario replaces an earlier one for the same part. */
function composeProblem(known: Library, parts: readonly ScenarioInstance[]): Problem {
  let library = known;
  for (const { scenario } of parts)
    if (!(nameOf(known, scenario) in known.scenarios)) library = withScenario(library, scenario.title, scenario);
  const instance = Object.fromEntries(parts.map((part) => [part.scenario.axis, namedPart(known, part)]));
  return Problem.fromInstance({ library, instance, source: 'scenario' });
}

function namedPart(library: Library, { scenario, instance }: ScenarioInstance): NamedInstance {
  return { scenario: nameOf(library, scenario), instance, beyond: true };
}

/** Returns the scenarios and the values that an experiment names at one point. Default: the last point. */
export function ownCase(own: DeclaredExperiment | undefined, swept: Readonly<Record<string, number>>) {
  if (!own) return on();
  const value = swept[own.swept] ?? own.values.at(-1)!;
  return on(inputAt(own.spec, { [own.swept]: value, ...(sweepsIterations(own) && { T: value }) }));
}

/** Returns the scenarios and the values that the option `on` names, unless it is a `Problem`. */
export function givenCase({ on: given, sweep = {} }: ExperimentOptions, swept: Readonly<Record<string, number>>) {
  if (given === undefined || given instanceof Problem) return on();
  const ends = Object.entries(sweep).map(([name, [, last]]) => [name, last]);
  const values = { ...Object.fromEntries(ends), ...swept };
  return on(inputAt({ on: given }, { T: values.k, ...values }));
}

/**
 * Rows of data get mini-batches, and workers on a ring. Any other problem gets these parts from the experiment.
 */
function withMissingParts(subject: Subject, given: Problem, control?: Control): Problem {
  const { curve, own } = subject;
  const { parts } = given;
  const training = curve.loaded?.theorem.training;
  const assumed = assumedParts(curve).map(({ axis }) => axis);
  // A run on a training set draws its own examples.
  const isNeeded = (axis: Axis): boolean => assumed.includes(axis) && !(training && axis === 'noise');
  const recipe = parts.examples && !parts.isLarge && !training ? Problem.recipeOf(given) : undefined;
  if (recipe && !parts.shards && hasWorkers(curve))
    return withMissingParts(subject, recipe.vary('workers', USUAL_WORKERS, control), control);
  const axis = AXES.find((other) => isNeeded(other) && !parts.instance[other]);
  if (!axis) return given;

  if (recipe && axis === 'noise') return withMissingParts(subject, withUsualNoise(subject, recipe, control), control);
  if (recipe && axis === 'network') return withMissingParts(subject, recipe.vary('network', 'ring', control), control);
  const ofOwn = ownCase(own, {}).scenarios.find(({ scenario }) => scenario.axis === axis);
  const part = ofOwn ? namedPart(parts.library, ofOwn) : axis === 'network' && ringOf(parts.library, USUAL_WORKERS);
  return part ? withMissingParts(subject, given.withPart(axis, part), control) : given;
}

/** Under a linear rate, the noise of single rows would leave little room above the floor. */
const LINEAR_RATE_BATCH = 8;

/** Artificial noise has to be asked for by its variance, which is then set like any other quantity. */
function withUsualNoise({ curve, own, options }: Subject, recipe: Recipe, control?: Control): Problem {
  const assumed = assumedParts(curve);
  const symbols = assumed.find(({ fact }) => fact === 'bounded-variance')?.symbols ?? [];
  if (['variance', ...symbols].some((name) => name in { ...options.set, ...options.sweep }))
    return recipe.vary('variance', 1, control);
  const needsOneRow = assumed.some(({ fact }) => fact === 'uniform-sampling') || !recipe.options.includes('batch');
  return recipe.vary('batch', own && showsLinearRate(own) && !needsOneRow ? LINEAR_RATE_BATCH : 1, control);
}
