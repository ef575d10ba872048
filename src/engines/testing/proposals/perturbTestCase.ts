/**
 * The moves of the local search for counterexamples: random perturbations of a test case, and degenerate variants.
 *
 * A theorem about data has its `own` instance instead of scenario instances.
 */

import { compile } from '../../../language/ir/formula.ts';
import type { ParameterRule } from '../../../model/definitions/theorem.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import { edgeCaseNear } from '../../../model/problems/edgeCases.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import { meetEquations } from '../../../model/simulation/cases/meetEquations.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { scenarioNamed } from '../../../model/simulation/setup/registry.ts';
import { constantsOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { ComposedInstance, NamedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { attempt } from './attempt.ts';

/** Returns an admissible test case near another, or undefined if the perturbation violates a hypothesis. */
export function perturbTestCase(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  random: Stream,
  radius: number,
): TestCase | undefined {
  const { library, theorem } = underTest;
  const moved: Record<string, NamedInstance> = {};
  for (const axis of AXES) {
    const located = testCase.instance[axis];
    if (!located) continue;
    const generator = scenarioNamed(library, located.scenario, axis).instance;
    moved[axis] = { ...located, instance: generator.perturb(located.instance, random, radius) };
  }
  const own = theorem.instance ? { own: theorem.instance.perturb(testCase.instance.own, random, radius) } : {};
  // `slack` makes the declared constants looser than the true ones. Half of the moves drop it, since a bound is
  // usually tightest with the true constants.
  const { slack, ...tight } = testCase.instance;
  const instance = slack && random.index(2) === 0 ? tight : testCase.instance;
  return withParameters(underTest, { ...instance, ...moved, ...own }, testCase, random, radius);
}

/** Makes one component of a test case degenerate. False claims often fail there, and random numbers never get there. */
export function degenerateTestCase(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  random: Stream,
): TestCase | undefined {
  const { library, theorem } = underTest;
  const { instance } = testCase;
  const parts = AXES.filter((axis) => instance[axis]);
  const chosen = parts[random.index(parts.length + (theorem.instance ? 1 : 0))];
  // `beyond` marks a variant outside the range that its generator produces. Only a scenario can validate such data.
  if (chosen === undefined) {
    if (!theorem.instance) return undefined;
    const { value, exceedsTestRange } = edgeCaseNear(theorem.instance, instance.own as never, random);
    return exceedsTestRange ? undefined : withParameters(underTest, { ...instance, own: value }, testCase, random, 0);
  }
  const { scenario, instance: data, beyond: before } = instance[chosen]!;
  const { value, exceedsTestRange = before } = edgeCaseNear(
    scenarioNamed(library, scenario, chosen).instance,
    data,
    random,
  );
  const located: NamedInstance = {
    scenario,
    instance: value,
    ...(exceedsTestRange ? { beyond: exceedsTestRange } : {}),
  };
  return withParameters(underTest, { ...instance, [chosen]: located }, testCase, random, 0);
}

/** Combines an instance with parameters near those of a test case, if they are admissible. */
function withParameters(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  { parameters: old }: TestCase,
  random: Stream,
  radius: number,
): TestCase | undefined {
  return attempt(() => {
    // An ablation may override the true constants of its problem. Such values need not be valid for a changed problem.
    const { overrides: _, ...changed } = instance;
    const free = meetEquations(underTest, changed);
    const next = { instance: free, parameters: perturbParameters(underTest, free, old, random, radius) };
    return admissible(underTest, next) ? next : undefined;
  });
}

function perturbParameters(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  old: Readonly<Record<string, number>>,
  random: Stream,
  radius: number,
): Record<string, number> {
  const { theorem } = underTest;
  const parameters: Record<string, number> = { ...old };
  const scope = constantsOf(underTest, instance, buildSetup(underTest, instance), floatField);
  if (old.T !== undefined) {
    const [low, high] = theorem.horizon;
    const factor = pow(high / Math.max(1, low), radius * random.normal());
    if (random.index(3) === 0) parameters.T = clamp(Math.round(old.T * factor), low, high);
    scope.T = floatField.of(parameters.T);
  }
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    if (rule.kind === 'formula') {
      // Drop an override of a computed parameter.
      delete parameters[name];
      scope[name] = compile(rule.formula, floatField)(scope);
      continue;
    }
    if (rule.kind === 'range') {
      const low = floatField.toNumber(compile(rule.low, floatField)(scope));
      const high = floatField.toNumber(compile(rule.high, floatField)(scope));
      parameters[name] = nearby(old[name], { ...rule, low, high }, random, radius);
    } else if (random.index(4) === 0) parameters[name] = rule.values[random.index(rule.values.length)];
    scope[name] = floatField.of(parameters[name]);
  }
  return parameters;
}

/** An open end of a range is approached to this fraction of the range. */
const INSIDE = 1e-3;

type Range = Omit<Extract<ParameterRule, { kind: 'range' }>, 'low' | 'high'> & { low: number; high: number };

/** Perturbs a value on the scale of its range, and sometimes jumps to an end. */
function nearby(value: number, { low, high, open, scale, isInteger }: Range, random: Stream, radius: number): number {
  const isLog = scale === 'log' && low > 0;
  const first = open.low ? INSIDE : 0;
  const last = open.high ? 1 - INSIDE : 1;
  const at = (u: number): number => (isLog ? low * pow(high / low, u) : low + u * (high - low));
  const position = isLog ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low);
  const u = random.index(10) === 0 ? (random.sign() > 0 ? last : first) : position + random.normal() * radius;
  const moved = clamp(at(clamp(Number.isFinite(u) ? u : first, first, last)), low, high);
  return isInteger ? clamp(Math.round(moved), low, high) : moved;
}

function clamp(x: number, low: number, high: number): number {
  return Math.min(high, Math.max(low, x));
}
