/** What a changed experiment is asked for, and what its theorem and its options say about the problem. */

import type { Control } from '../../../common/control.ts';
import { DefinitionError } from '../../../common/errors.ts';
import { isSame } from '../../../language/ir/traverse.ts';
import { on } from '../../../model/definitions/caseSpec.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { Axis } from '../../../model/problems/assumption.ts';
import { at, type ScenarioInstance } from '../../../model/problems/scenario.ts';
import type { ExperimentSpec } from '../../../model/reader/fields/experimentSpec.ts';
import type { GivenValues } from '../../../model/simulation/cases/givenValues.ts';
import { hypothesisOf } from '../../../model/simulation/setup/hypotheses.ts';
import { type Library, nameOf, requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { NamedInstance } from '../../../model/simulation/setup/testCase.ts';
import type { Curve } from '../curves/curve.ts';
import type { Job } from '../curves/runCurves.ts';
import type { Grid } from '../curves/tuner.ts';
import { type DeclaredExperiment, sweepsIterations } from '../experiment/experiment.ts';
import { inputAt } from '../plan/declaredExperiment.ts';
import type { SharedMeasure } from '../plan/sharedMeasure.ts';
import type { Graph } from '../problem/graph.ts';
import type { RunnableProblem } from '../problem/parts.ts';
import type { RunLength } from '../record/runLength.ts';

/** A problem whose quantities and parts can be replaced. The API's `Problem` is one. */
export interface VariableProblem extends RunnableProblem {
  readonly recipe: Recipe<VariableProblem> | undefined;
  withPart(axis: Axis, part: NamedInstance): VariableProblem;
  withGraph(nodes: number, graph: Graph): VariableProblem;
}

/** How a problem is built again with another value of one option. */
export interface Recipe<Problem> {
  readonly options: readonly string[];
  vary(option: string, value: number | string, control?: Control): Problem;
}

export const isProblem = (given: ChangeOptions['on']): given is VariableProblem => 'parts' in Object(given);

/** The options of `reproduce` that change an experiment. `ExperimentOptions` describes them. */
export interface ChangeOptions extends RunLength, Partial<Omit<ExperimentSpec, 'on'>> {
  readonly experiment?: string;
  readonly on?: VariableProblem | ExperimentSpec['on'];
  readonly set?: GivenValues;
  readonly tune?: Grid;
  readonly seed?: number;
}

/** A curve with its options. */
export interface Subject<Options extends ChangeOptions = ChangeOptions> {
  readonly curve: Curve;
  /** The experiment that is written down for its theorem, such as that of a cell. */
  readonly own?: DeclaredExperiment;
  readonly options: Options;
}

/** A curve, the quantity that it shows, and the options that change its experiment. */
export interface Request<Options extends ChangeOptions = ChangeOptions> extends Subject<Options> {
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

export function namedPart(library: Library, { scenario, instance }: ScenarioInstance): NamedInstance {
  return { scenario: nameOf(library, scenario), instance, beyond: true };
}

/** Returns the scenarios and the values that an experiment names at one point. Default: the last point. */
export function ownCase(own: DeclaredExperiment | undefined, swept: Readonly<Record<string, number>>) {
  if (!own) return on();
  const value = swept[own.swept] ?? own.values.at(-1)!;
  return on(inputAt(own.spec, { [own.swept]: value, ...(sweepsIterations(own) && { T: value }) }));
}

/** Returns the scenarios and the values that the option `on` names, unless it is a `Problem`. */
export function givenCase({ on: given, sweep = {} }: ChangeOptions, swept: Readonly<Record<string, number>>) {
  if (given === undefined || isProblem(given)) return on();
  const ends = Object.entries(sweep).map(([name, [, last]]) => [name, last]);
  const values = { ...Object.fromEntries(ends), ...swept };
  return on(inputAt({ on: given }, { T: values.k, ...values }));
}

/** Tests whether the size of the training set can be swept. */
export function hasFreeSize({ training, parameters }: Theorem): boolean {
  const size = training?.hasWorkers ? 'm' : 'n';
  if (!(size in parameters)) return false;
  const rule = hypothesisOf(parameters[size]);
  return rule.kind === 'range' && !isSame(rule.low, rule.high);
}

/** Whether an experiment without a declaration sweeps the size of the training set, and not the horizon. */
export function sweepsExamples({ loaded, values }: Curve, { experiment, set }: Subject['options']): boolean {
  const theorem = loaded?.theorem;
  const isSet = (theorem?.training?.hasWorkers ? 'm' : 'n') in { ...values, ...set };
  return theorem?.training !== undefined && experiment !== 'T' && hasFreeSize(theorem) && !isSet;
}
