/** The use cases `compare` and `sweep`: several runs on the same problem, each next to its bound. */

import { BoundlabError, InstanceError } from '../common/errors.js';
import { formatValues } from '../common/layout.js';
import { hash } from '../numerics/random.js';
import { sample } from '../problems/generators.js';
import { bindParameters, determinedParameters } from '../simulation/bindParameters.js';
import {
  buildSetup,
  type ComposedInstance,
  constantsOf,
  floatField,
  SizeMismatch,
  type TheoremUnderTest,
  theoremUnderTest,
} from '../simulation/experiment.js';
import { candidates, satisfiesAll, scenarioNamed } from '../simulation/registry.js';
import { Simulation } from '../simulation/simulation.js';
import { minimizeBound } from '../simulation/tuneBound.js';
import { claimNumber, completeTestCase, outsideTheorem } from '../simulation/userTestCase.js';
import { type Scales, scalesOf } from './axisScales.js';
import { boundEvaluator } from './bound.js';
import { type Control, reporter } from './control.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import type { ProblemReference } from './problems.js';
import { type Series, seriesIn } from './seriesData.js';

type Values = Readonly<Record<string, number>>;

/** The options of {@link compare}. */
export interface CompareOptions extends UserDefinitions {
  /** The objective function and initial point of all runs, such as a result of `draw`. */
  readonly problem: ProblemReference;
  /** The number of iterations T. */
  readonly steps: number;
  /**
   * Values of parameters, for the theorems that have them. If one free parameter of a theorem is left out, it gets the
   * value with the smallest bound at the last iteration, among a few hundred values from its range that include the ends.
   */
  readonly set?: Values;
  /** The index of the claim of each theorem. Default 0. */
  readonly claimIndex?: number;
  /** The scenario of the gradient noise. Default: one that satisfies the assumptions, if possible sampling from the data. */
  readonly noise?: string;
  /** The seed of the noise. Default 1. */
  readonly seed?: number;
  /** The number of runs of a random method. Default 100. */
  readonly runs?: number;
  /** Runs even if the conditions of a theorem are not met. Default false. */
  readonly ignoreAssumptions?: boolean;
}

/** The options of {@link sweep}. */
export interface SweepOptions extends CompareOptions {
  /** The values to try for each parameter. Every combination is run. */
  readonly values: Readonly<Record<string, readonly number[]>>;
}

export interface LabeledSeries extends Series {
  /** The name in a legend. */
  readonly label: string;
  /** The parameters that were swept, or chosen to minimize the bound. */
  readonly varied: Values;
}

/** Runs of one or more methods, each with its bound. */
export interface Comparison {
  readonly schema: 'boundlab/comparison@1';
  readonly curves: readonly LabeledSeries[];
  /** The axes that suit the bounds. */
  readonly scales: Scales;
}

const OPTION_NAMES = ['problem', 'steps', 'set', 'claimIndex', 'noise', 'seed', 'runs', 'ignoreAssumptions'];

/**
 * Runs the methods of several theorems on the same problem. Nothing is tested.
 *
 * @throws {@link InstanceError} if the problem violates the assumptions of a theorem, or a parameter has no value.
 * @example
 * const problem = draw('data/logistic-regression');
 * seriesFigure(compare(['gd/convex-last-iterate-exact', 'momentum/nesterov-convex'], { problem, steps: 200 }).curves);
 */
export function compare(theorems: readonly TheoremInput[], options: CompareOptions, control?: Control): Comparison {
  const theoremsUnderTest = theorems.map((theorem) => resolveUnderTest(theorem, options, OPTION_NAMES));
  const given = Object.entries(options.set ?? {});
  const has = ({ theorem }: TheoremUnderTest, name: string): boolean => Object.hasOwn(theorem.parameters, name);
  // A name that no theorem has is passed on, so that the simulator reports it.
  const applies = (underTest: TheoremUnderTest, name: string): boolean =>
    has(underTest, name) || !theoremsUnderTest.some((one) => has(one, name));
  const runs = theoremsUnderTest.map((underTest) => ({
    underTest,
    set: Object.fromEntries(given.filter(([name]) => applies(underTest, name))),
    swept: {},
  }));
  return simulateAll(runs, options, control, true);
}

/**
 * Runs the method of a theorem on the same problem for several values of its parameters.
 *
 * @throws {@link InstanceError} if a value is outside the theorem's range, unless `ignoreAssumptions` is set.
 * @example
 * sweep('gd/convex-last-iterate-exact', { problem: draw('convex/huber'), steps: 50, values: { h: [0.25, 0.5, 1] } });
 */
export function sweep(theorem: TheoremInput, options: SweepOptions, control?: Control): Comparison {
  const underTest = resolveUnderTest(theorem, options, [...OPTION_NAMES, 'values']);
  if (Object.keys(options.values ?? {}).length === 0)
    throw new InstanceError({ where: 'sweep', problem: 'no parameter has a list of values' });
  const combinations = Object.entries(options.values).reduce<Values[]>(
    (partial, [name, values]) => partial.flatMap((others) => values.map((value) => ({ ...others, [name]: value }))),
    [{}],
  );
  const runs = combinations.map((swept) => ({ underTest, set: { ...options.set, ...swept }, swept }));
  return simulateAll(runs, options, control, false);
}

/** Wraps results of `series` as a comparison. */
export function toComparison(all: readonly (Series & Partial<LabeledSeries>)[]): Comparison {
  const curves = all.map((series) => ({ label: series.id, varied: {}, ...series }));
  return { schema: 'boundlab/comparison@1', curves, scales: scalesOf(curves) };
}

function resolveUnderTest(
  input: TheoremInput,
  options: CompareOptions,
  optionNames: readonly string[],
): TheoremUnderTest {
  const { id, theorem, library } = resolveTheorem(input, options, optionNames);
  expectMethod(id, theorem);
  return theoremUnderTest(id, theorem, library);
}

/** @throws {@link InstanceError} unless the theorem is about a method on a class of functions. */
export function expectMethod(id: string, { method, problem, instance }: TheoremUnderTest['theorem']): void {
  if (!method || problem || instance)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: 'the theorem defines its own experiment or function, so it cannot run on another problem',
    });
}

interface PlannedRun {
  readonly underTest: TheoremUnderTest;
  readonly set: Values;
  readonly swept: Values;
}

function simulateAll(
  runs: readonly PlannedRun[],
  options: CompareOptions,
  control: Control | undefined,
  isNamed: boolean,
): Comparison {
  const { problem, steps, claimIndex = 0, seed = 1, ignoreAssumptions: outside } = options;
  if (!problem || steps === undefined || runs.length === 0)
    throw new InstanceError({
      where: 'options',
      problem: 'a comparison needs `problem`, `steps` and at least one run',
    });
  const report = reporter(control);
  const curves = runs.map(({ underTest, set, swept }, i) => {
    report(`run ${i + 1} of ${runs.length}`, undefined, i / runs.length);
    const instance = instanceFor(underTest, options);
    const varied = { ...swept, ...chooseParameter(underTest, instance, { ...set, T: steps }, claimIndex) };
    const testCase = completeTestCase(
      underTest,
      { instance, params: { ...set, ...varied }, horizon: steps, outside },
      seed,
    );
    const series = seriesIn(new Simulation(underTest, testCase, options), claimIndex);
    if (series.at.length === 0)
      throw new InstanceError({
        where: `theorem ${underTest.id}`,
        problem: 'the claim applies to no iteration of this run',
      });
    return { ...series, varied, label: [isNamed && underTest.id, formatValues(varied)].filter(Boolean).join(', ') };
  });
  return toComparison(curves);
}

/**
 * The number of draws of the other components, since a random network may have the wrong number of nodes for the
 * problem.
 */
const ATTEMPTS = 200;

/** Adds the noise, network and compressor that a theorem needs. The same scenario gives every theorem the same instance. */
function instanceFor(underTest: TheoremUnderTest, { problem, noise, seed = 1 }: CompareOptions): ComposedInstance {
  const { id, theorem, library } = underTest;
  const objective = { scenario: problem.scenario, instance: problem.instance };
  const host = scenarioNamed(library, objective.scenario, 'problem');
  const others = candidates(library, theorem, `theorem ${id}`).filter(({ axis }) => axis !== 'objective');
  const chosen = others.map(({ axis, scenarios }) => {
    if (axis === 'noise' && noise !== undefined) return [axis, noise] as const;
    const usable = scenarios.filter(([, { idle, needs }]) => !idle && satisfiesAll(library, host, needs));
    const [name] = usable.find(([, { needs }]) => needs.length > 0) ?? usable[0] ?? [];
    if (name !== undefined) return [axis, name] as const;
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `no ${axis} for ${objective.scenario} satisfies the assumptions`,
    });
  });
  for (let attempt = 1; ; attempt++) {
    const parts = chosen.map(([axis, scenario]) => {
      const instance = sample(scenarioNamed(library, scenario, axis).instance, hash(seed, scenario, attempt));
      return [axis, { scenario, instance }];
    });
    const instance: ComposedInstance = { objective: { ...objective, beyond: true }, ...Object.fromEntries(parts) };
    try {
      buildSetup(underTest, instance);
      return { ...instance, objective };
    } catch (error) {
      if (!(error instanceof SizeMismatch) || attempt === ATTEMPTS) throw error;
    }
  }
}

/** Lists the parameters that have a range but no value, either given or determined by a definition. */
export function unsetParameters({ theorem: { parameters } }: TheoremUnderTest, set: Values): string[] {
  const withValues = [...Object.keys(set), ...determinedParameters(parameters, set)];
  return Object.keys(parameters).filter((name) => parameters[name].kind !== 'formula' && !withValues.includes(name));
}

export const unsetParametersError = ({ id }: TheoremUnderTest, names: readonly string[]): InstanceError =>
  new InstanceError({
    where: `theorem ${id}`,
    problem: `the theorem does not prescribe ${names.join(' and ')}`,
    advice: `Give ${names.length > 1 ? 'them values' : 'it a value'}.`,
  });

/** Chooses the only unset parameter, if there is one, so that the bound at the last iteration is smallest. */
function chooseParameter(
  underTest: TheoremUnderTest,
  given: ComposedInstance,
  set: Values,
  claimIndex: number,
): Values {
  const names = unsetParameters(underTest, set);
  if (names.length === 0) return {};
  const [name] = names;
  const claim = claimNumber(underTest, claimIndex);
  if (names.length > 1 || claim.is !== '<=') throw unsetParametersError(underTest, names);
  // A test case without parameters is built first. It throws if the problem violates the assumptions, which would
  // otherwise look like a missing parameter.
  const unparameterized = {
    ...underTest,
    theorem: { ...underTest.theorem, parameters: {}, where: [], method: undefined },
  };
  const { instance } = completeTestCase(unparameterized, { instance: given, horizon: set.T }, 1);
  const constants = Object.entries(constantsOf(underTest, instance, buildSetup(underTest, instance), floatField));
  const scope = Object.fromEntries(constants.map(([symbol, x]) => [symbol, floatField.toNumber(x)]));
  const fixed = bindParameters(underTest.theorem.parameters, set, scope);
  const values = { ...scope, ...fixed, k: set.T };
  const bounds = new Set<number>();
  try {
    const evaluate = boundEvaluator(underTest, claim, [...Object.keys(values), name], true);
    const bound = (_: Values, parameters: Values): number => {
      const isOutside = outsideTheorem(underTest, { instance, parameters });
      const value = isOutside ? Number.NaN : evaluate({ ...values, [name]: parameters[name] });
      if (Number.isFinite(value)) bounds.add(value);
      return value;
    };
    const best = minimizeBound(underTest.theorem.parameters, values, bound, { fixed });
    // A bound that does not depend on the parameter does not prescribe it.
    if (best && bounds.size > 1) return { [name]: best.free[name] };
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
  }
  throw unsetParametersError(underTest, names);
}
