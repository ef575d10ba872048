/**
 * Chooses the problem of a changed experiment: the user's, with the parts that it lacks, or else the experiment's own.
 */

import type { Control } from '../../common/control.ts';
import {
  assumedParts,
  givenCase,
  hasWorkers,
  namedPart,
  ownCase,
  type Recipe,
  reject,
  ringOf,
  type Subject,
} from '../../engines/reproduce/change/request.ts';
import { USUAL_WORKERS } from '../../engines/reproduce/curves/trainingRuns.ts';
import { showsLinearRate } from '../../engines/reproduce/experiment/experiment.ts';
import { chooseProblems } from '../../engines/reproduce/plan/problems.ts';
import { withScenario } from '../../engines/reproduce/problem/parts.ts';
import { AXES, type Axis } from '../../model/problems/assumption.ts';
import type { ScenarioInstance } from '../../model/problems/scenario.ts';
import { type Library, nameOf } from '../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { library as builtIn } from '../handbook.ts';
import { loadFashionMnist } from '../node/fashionMnist.ts';
import { Problem } from '../problem/problem.ts';
import { populationOfImages } from '../problem/realData.ts';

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
  const recipe = parts.examples && !parts.isLarge && !training ? given.recipe : undefined;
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
function withUsualNoise({ curve, own, options }: Subject, recipe: Recipe<Problem>, control?: Control): Problem {
  const assumed = assumedParts(curve);
  const symbols = assumed.find(({ fact }) => fact === 'bounded-variance')?.symbols ?? [];
  if (['variance', ...symbols].some((name) => name in { ...options.set, ...options.sweep }))
    return recipe.vary('variance', 1, control);
  const needsOneRow = assumed.some(({ fact }) => fact === 'uniform-sampling') || !recipe.options.includes('batch');
  return recipe.vary('batch', own && showsLinearRate(own) && !needsOneRow ? LINEAR_RATE_BATCH : 1, control);
}
