/**
 * Maximizes the ratio measured/bound by projected gradient ascent on all real numbers of a test case, each scaled to
 * [0, 1]. A random local search stalls in many variables, and never gets close enough to an unstable point of the
 * method, near which a small change of the start has a large effect.
 */
import { maxOf } from '../../../common/arrays.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import type { GeneratorForm } from '../../../model/problems/generators.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import { chooseParameters } from '../../../model/simulation/cases/generateTestCase.ts';
import { type NumericRange, positionOf, valueAt } from '../../../model/simulation/cases/rangePositions.ts';
import type { ComposedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { attempt } from '../proposals/attempt.ts';

/** The step of the forward differences, as a fraction of each range. It shrinks with the steps of the ascent. */
const DIFFERENCE = 1e-5;
const FIRST_STEP = 0.25;
const SMALLEST_STEP = 1e-15;
/** A relative gain below this is rounding. */
const MIN_GAIN = 1e-9;
/** A line search gives up after this many reductions of its step, which make it 4^8 times as short. */
const REDUCTIONS = 8;
/** If a forward difference changes the value by more than this fraction, it may have jumped over a narrow peak. */
const MAX_CHANGE = 1e-4;

export interface AscentObjective {
  /** The value to maximize, or undefined where it does not exist. */
  ratioOf(testCase: TestCase): number | undefined;
  /** Whether the budget allows this many more evaluations. */
  canAfford(evaluations: number): boolean;
}

/** Returns the best test case that the ascent reaches. The horizon, the sizes and all integers stay fixed. */
export function ascend(underTest: TheoremUnderTest, start: TestCase, objective: AscentObjective): TestCase {
  const chart = chartAt(underTest, start);
  const evaluate = (x: readonly number[]): Evaluated | undefined => {
    const testCase = chart.testCaseAt(x);
    const value = testCase && objective.ratioOf(testCase);
    return value === undefined ? undefined : { x, value, testCase: testCase! };
  };
  let current = chart.origin.length > 0 ? evaluate(chart.origin) : undefined;
  if (!current) return start;
  for (let step = FIRST_STEP; step > SMALLEST_STEP && objective.canAfford(current.x.length + 2);) {
    const difference = Math.min(DIFFERENCE, step / 64);
    const gradient = projectedGradient(current, difference, evaluate);
    const steepest = maxOf(gradient.map(Math.abs));
    if (!(steepest > 0 && Number.isFinite(steepest))) break;
    const direction = gradient.map((slope) => slope / steepest);
    const found = lineSearch(current, direction, step, evaluate);
    if (found) [current, step] = [found.best, found.step];
    // Next to an unstable point, the ratio has a peak that gets narrower as it gets higher. So a failed step only shows
    // that the differences were too coarse.
    else if (steepest * difference > MAX_CHANGE * Math.abs(current.value)) step = difference;
    else break;
  }
  return current.testCase;
}

interface Evaluated {
  readonly x: readonly number[];
  readonly value: number;
  readonly testCase: TestCase;
}

type Evaluate = (x: readonly number[]) => Evaluated | undefined;

/** Returns the gradient without the entries that point out of the unit cube. */
function projectedGradient({ x, value }: Evaluated, difference: number, evaluate: Evaluate): number[] {
  return x.map((position, i) => {
    const shift = position + difference > 1 ? -difference : difference;
    const slope = ((evaluate(x.with(i, position + shift))?.value ?? value) - value) / shift;
    return (position <= 0 && slope < 0) || (position >= 1 && slope > 0) ? 0 : slope;
  });
}

/** Shortens the step until it gains, and then doubles it while it gains more. */
function lineSearch(from: Evaluated, direction: readonly number[], first: number, evaluate: Evaluate) {
  const better = (step: number, than: Evaluated): Evaluated | undefined => {
    const next = evaluate(from.x.map((position, i) => Math.min(1, Math.max(0, position + step * direction[i]))));
    return next && next.value > than.value + MIN_GAIN * Math.abs(than.value) ? next : undefined;
  };
  let step = first;
  let best = better(step, from);
  for (let reductions = 0; !best && reductions < REDUCTIONS; reductions++) best = better((step /= 4), from);
  if (!best) return undefined;
  for (let next: Evaluated | undefined; step < 1 && (next = better(2 * step, best)); step *= 2) best = next;
  return { best, step };
}

/**
 * Parametrizes the test cases near `start` by the positions of their real numbers in their ranges. `origin` has the
 * positions for `start` itself.
 */
export function chartAt(
  underTest: TheoremUnderTest,
  start: TestCase,
): { origin: number[]; testCaseAt(x: readonly number[], parts?: ComposedInstance): TestCase | undefined } {
  const { T, ...parameters } = start.parameters;
  const build = (change: Change, parts?: ComposedInstance): TestCase | undefined => {
    const instance = mapInstance(underTest, { ...start.instance, ...parts }, change);
    const choices = Object.entries(parameters).map(([name, value]) => [
      name,
      (range: NumericRange) => (range.isInteger ? value : change(value, range)),
    ]);
    const discrete = Object.entries(parameters).filter(
      ([name]) => underTest.theorem.parameters[name]?.kind === 'choice',
    );
    const fixed = { ...(T !== undefined && { T }), ...Object.fromEntries(discrete) };
    const chosen = chooseParameters(underTest, instance, Object.fromEntries(choices), fixed);
    return chosen && admissible(underTest, { instance, parameters: chosen })
      ? { instance, parameters: chosen }
      : undefined;
  };
  const origin: number[] = [];
  attempt(() =>
    build((value, range) => {
      origin.push(positionOf(range, value));
      return value;
    }),
  );
  return {
    origin,
    testCaseAt(x, parts) {
      let index = 0;
      return attempt(() => build((_, range) => valueAt(range, x[index++] ?? 0.5), parts));
    },
  };
}

type Change = (value: number, range: NumericRange) => number;

function mapInstance(
  { library, theorem }: TheoremUnderTest,
  instance: ComposedInstance,
  change: Change,
): ComposedInstance {
  const components = AXES.flatMap((axis) => {
    const component = instance[axis];
    if (!component) return [];
    const { form } = library.scenarios[component.scenario].instance;
    return [[axis, { ...component, instance: mapReals(form, component.instance, change) }]];
  });
  const own = theorem.instance && { own: mapReals(theorem.instance.form, instance.own, change) };
  // An ablation may override the true constants of its problem. Such values need not be valid for a changed problem.
  const { overrides: _, ...withoutOverrides } = instance;
  return { ...withoutOverrides, ...Object.fromEntries(components), ...own };
}

function mapReals(form: GeneratorForm, value: unknown, change: Change): unknown {
  switch (form.kind) {
    case 'choice':
      return value;
    case 'number': {
      const isFree =
        !form.isInteger && form.min < form.max && (value as number) >= form.min && (value as number) <= form.max;
      return isFree ? change(value as number, { low: form.min, high: form.max, scale: form.scale }) : value;
    }
    case 'list':
      return (value as readonly unknown[]).map((item) => mapReals(form.item.form, item, change));
    case 'record':
      return Object.fromEntries(
        Object.entries(form.fields).map(([name, field]) => [name, mapReals(field.form, Object(value)[name], change)]),
      );
  }
}
