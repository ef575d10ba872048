import { DefinitionError, InstanceError, withoutStackTrace } from '../common/errors.js';
import { under } from '../common/suggestions.js';
import { compile, freeSymbols } from '../language/untyped/formula.js';
import { hash, type Stream, stream } from '../numerics/random.js';
import type { Scalar } from '../numerics/spaces/space.js';
import { isCondition } from '../problems/assumption.js';
import { sample } from '../problems/generators.js';
import type { World } from '../problems/problemSetup.js';
import type { Scenario } from '../problems/scenario.js';
import { constantDivisors } from './compile/divisors.js';
import { spoken } from './describe.js';
import {
  buildWorld,
  type Composed,
  constantsOf,
  floatField,
  Misfit,
  type Subject,
  scopeOf,
  type Trial,
} from './experiment.js';
import { lackOf } from './missingOracles.js';
import { endValue, isInfinite } from './parameterRules.js';
import { candidates, following, GRADIENT_LENGTHS, type Library, requirementsOf, satisfiesAll } from './registry.js';
import type { ParameterRule } from './theorem.js';

/** A combination of scenarios, one for each axis the theorem needs. */
export interface Setting {
  readonly name: string;
  readonly parts: readonly (readonly [axis: string, name: string, scenario: Scenario])[];
}

/**
 * The settings a theorem is tried in. Every scenario of every axis appears; the product of several axes is thinned to
 * rounds of the longest one: in the second the others shift by one, in the third they are idle, as special cases belong to
 * the class. Scenarios that need something of the problem are put on
 * the objectives that have it.
 */
export function settings(subject: Subject): Setting[] {
  const { library, theorem, id } = subject;
  const axes = candidates(library, theorem, `theorem ${id}`);
  const empty = axes.find(({ scenarios }) => scenarios.length === 0);
  if (empty && empty.axis === 'objective' && theorem.problem)
    throw new DefinitionError({
      where: `theorem ${id}, assumes`,
      problem: `a theorem about an explicit function cannot have assumptions, but this one assumes ${theorem.assumptions.join(', ')}`,

      advice: 'Write its constants as numbers: eta: "(0, 1/4]".',
    });
  if (empty) {
    const needs = requirementsOf(library, theorem, `theorem ${id}`);
    // Assumptions on the noise restrict the objective too.
    const wanted = needs
      .filter(({ assumption: { axis } }) => axis === empty.axis || (axis === 'noise' && empty.axis === 'objective'))
      .map(({ requirement }) => requirement.fact);
    throw new NoTestCase({
      where: `theorem ${id}`,
      problem: `no ${empty.axis} in the library satisfies ${wanted.join(', ')}`,

      advice: adviceWithoutScenario(library, wanted),
    });
  }
  const plain = axes.map(({ axis, scenarios }) => ({
    axis,
    scenarios: scenarios.filter(([, { needs }]) => needs.length === 0),
  }));
  const every = plain.every(({ scenarios }) => scenarios.length > 0) ? thinned(plain) : [];
  const all = [...every, ...hosted(library, axes)].map((parts) => ({
    name: parts.map(([, name]) => name).join(' + ') || 'own instance',
    parts,
  }));
  const lack = (setting: Setting): string | undefined =>
    lackOf(subject, setting.name, (T) => drawTrial(subject, setting, 1, 0, [T, T]));
  const able = all.filter((setting) => lack(setting) === undefined);
  if (able.length > 0 || all.length === 0) return able;
  throw new DefinitionError({
    where: `theorem ${id}`,
    problem: `the method and its measures cannot run on any scenario: ${lack(all[0])}`,

    advice:
      'Assume what the method calls: constrained for proj and composite for prox of h (both in place of minimizer), proximable for prox of f, ' +
      'and online-losses with lipschitz-losses(G) for ∇l (in place of all assumptions on f). Otherwise define a scenario that provides it. ' +
      '`boundlab worst-case` needs no scenario. In an `any` line, only gradient errors are sampled.',
  });
}

function adviceWithoutScenario(library: Library, facts: readonly string[]): string {
  const conditions = facts.filter(isCondition).map((text) => `"${text}"`);
  if (conditions.length > 0)
    return `No scenario is known to satisfy ${conditions.join(', ')}. \`boundlab worst-case\` bounds the claim over all functions that satisfy it. Or define it with assumption(), and list the built-in assumptions that imply it.`;
  const implied = following(library, facts);
  const isBoundedEverywhere =
    implied.has('lipschitz') || (!implied.has('constrained') && GRADIENT_LENGTHS.some((fact) => implied.has(fact)));
  if (implied.has('strongly-convex') && isBoundedEverywhere)
    return "The assumptions contradict each other: the gradient of a strongly convex function is unbounded. Assume 'constrained', and bound the gradient on the feasible set only, as in 'lipschitz(G)@set'.";
  return 'The assumptions may contradict each other. If they do not, add a scenario that satisfies them.';
}

type Candidates = ReturnType<typeof candidates>;

function thinned(axes: Candidates): Setting['parts'][] {
  const longest = Math.max(1, ...axes.map(({ scenarios }) => scenarios.length));
  const busy = axes.map(({ axis, scenarios }) => {
    const others = scenarios.filter(([, { idle }]) => !idle);
    return { axis, scenarios: others.length > 0 ? others : scenarios };
  });
  const mixed = Array.from({ length: longest * (axes.length > 1 ? 2 : 1) }, (_, i) =>
    busy.map(({ axis, scenarios }, position) => {
      const shift = position > 0 ? Math.floor(i / longest) : 0;
      const [name, scenario] = scenarios[(i + shift) % scenarios.length];
      return [axis, name, scenario] as const;
    }),
  );
  const idle = mixed.slice(0, longest).map((parts) =>
    parts.map(([axis, name, scenario]) => {
      const still = axes.find((other) => other.axis === axis)!.scenarios.find(([, candidate]) => candidate.idle);
      return still ? ([axis, ...still] as const) : ([axis, name, scenario] as const);
    }),
  );
  const nameOf = (parts: Setting['parts']): string => parts.map(([, name]) => name).join();
  return [...new Map([...mixed, ...idle].map((parts) => [nameOf(parts), parts])).values()];
}

/** A setting for each scenario that needs something of the problem, on each objective that has it. */
function hosted(library: Library, axes: Candidates): Setting['parts'][] {
  const objectives = axes.find(({ axis }) => axis === 'objective')?.scenarios ?? [];
  return axes.flatMap(({ axis, scenarios }) =>
    scenarios.flatMap(([name, scenario]) =>
      objectives
        .filter(([, objective]) => scenario.needs.length > 0 && satisfiesAll(library, objective, scenario.needs))
        .map(([host, objective], i) =>
          axes.map((other) => {
            if (other.axis === axis) return [axis, name, scenario] as const;
            if (other.axis === 'objective') return ['objective', host, objective] as const;
            return [other.axis, ...other.scenarios[i % other.scenarios.length]] as const;
          }),
        ),
    ),
  );
}

/** No test case satisfies the assumptions and conditions of a theorem. For `check` this is an inconclusive result. */
export class NoTestCase extends DefinitionError {}

/**
 * A setting in which no trial is admissible: a theorem that excludes all its problems, or scenarios that hardly ever fit together,
 * such as a network of another size than the problem has workers. Others may do.
 */
export class NeverFits extends NoTestCase {}

/** How many times a point is drawn again before the admissible region counts as empty, or parts as never fitting together. */
const ATTEMPTS = 200;
/** Where parts do fit now and then, so many times as many draws may go to those that do not. */
const PATIENCE = 20;
/** So many networks are tried with a problem before another one is drawn, as a problem takes longer to build. */
const NETWORKS = 10;

/**
 * Draws the index-th trial of a setting: instance, looser declared constants, parameters with their edges, horizon.
 * The same for the same seed, whatever else is drawn. What is `fixed` is taken as given, whether it is admissible or not.
 */
export function drawTrial(
  subject: Subject,
  setting: Setting,
  seed: number,
  index: number,
  horizon?: readonly [number, number],
  fixed: Partial<Trial> = {},
  attempts = ATTEMPTS,
): Trial {
  const { theorem, id } = subject;
  let last: unknown;
  let outside = 0;
  let misfits = 0;
  let objective: Composed['objective'];
  for (let attempt = 0; outside < attempts && attempt < (outside > 0 ? PATIENCE : 1) * attempts; attempt++) {
    const path = [seed, id, setting.name, index, attempt];
    const random = stream(...path, 'trial');
    const instance = { ...drawInstance(subject, setting, path, random, objective), ...fixed.instance };
    try {
      return {
        instance,
        parameters: drawParameters(subject, instance, random, horizon ?? theorem.horizon, fixed.parameters),
      };
    } catch (error) {
      if (!(error instanceof OutsideRegion || error instanceof InstanceError)) throw error;
      if (error instanceof OutsideRegion) outside++;
      objective = error instanceof Misfit && ++misfits % NETWORKS !== 0 ? instance.objective : undefined;
      last = error;
    }
  }
  throw new NeverFits({
    where: `theorem ${id}`,
    problem: `no admissible parameters were found in ${attempts} attempts on ${setting.name} (${(last as Error).message})`,
    advice: 'Check `parameters` and `when`.',
  });
}

function drawInstance(
  { theorem, library, id }: Subject,
  setting: Setting,
  path: readonly (string | number)[],
  random: Stream,
  objective?: Composed['objective'],
): Composed {
  const located = Object.fromEntries(
    setting.parts.map(([axis, name, scenario]) => [
      axis,
      axis === 'objective' && objective
        ? objective
        : { scenario: name, instance: sample(scenario.instance, hash(...path, axis)) },
    ]),
  );
  const own = theorem.instance ? { own: sample(theorem.instance, hash(...path, 'own')) } : {};
  // A third of the draws declare a constant looser than it is: bounds must be monotone in what they are told.
  const loose = requirementsOf(library, theorem, `theorem ${id}`, 'all').filter(
    ({ requirement, assumption }) => requirement.symbols.length > 0 && assumption.constants?.[0]?.is !== 'exact',
  );
  const chosen = loose.length > 0 && random.index(3) === 0 ? loose[random.index(loose.length)] : undefined;
  const slack = chosen ? { slack: { [chosen.requirement.fact]: 1 + random.uniform() } } : {};
  return { ...located, ...own, ...slack };
}

/** Draws the parameters for one instance at the longest tested horizon, or returns undefined if they do not fit it. */
export function chooseParameters(
  subject: Subject,
  instance: Composed,
  random: Stream,
  fixed: Trial['parameters'],
): Trial['parameters'] | undefined {
  const [, longest] = subject.theorem.horizon;
  try {
    return drawParameters(subject, instance, random, [longest, longest], fixed);
  } catch (error) {
    if (error instanceof OutsideRegion || error instanceof InstanceError) return undefined;
    throw error;
  }
}

/** The drawn point misses the region; another draw may hit it. */
class OutsideRegion extends Error {}

function drawParameters(
  subject: Subject,
  instance: Composed,
  random: Stream,
  horizon: readonly [number, number],
  fixed: Trial['parameters'] = {},
): Record<string, number> {
  const { theorem, id } = subject;
  const world = buildWorld(subject, instance);
  const drawn: Record<string, number> = {};
  if (theorem.steps || subject.mentioned.has('T')) drawn.T = fixed.T ?? drawWhole(...horizon, random);
  const scope = {
    ...(constantsOf(subject, instance, world, floatField) as unknown as Record<string, number>),
    ...drawn,
  };
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    if (fixed[name] !== undefined) {
      drawn[name] = scope[name] = fixed[name];
      continue;
    }
    if (rule.kind === 'formula') {
      scope[name] = compile(
        rule.formula,
        floatField as never,
        `theorem ${id}, parameter ${name}`,
      )(scope as never) as never;
      continue;
    }
    drawn[name] = scope[name] = drawOne(rule, scope, random, `theorem ${id}, parameter ${name}`);
    if (rule.hypothesis) expectWithin(name, rule.hypothesis, scope, `theorem ${id}, testRanges.${name}`);
  }
  const free = Object.keys(fixed).length === 0;
  const broken = free && brokenConditions(subject, { instance, parameters: drawn }, world).next().value;
  if (broken) throw withoutStackTrace(() => new OutsideRegion(broken));
  return drawn;
}

/** Ends of ranges may depend on the problem, so a test range is compared with its hypothesis at every draw. */
function expectWithin(name: string, hypothesis: ParameterRule, scope: Record<string, number>, where: string): void {
  const value = (formula: string): number => compile(formula, floatField, where)(scope as never) as unknown as number;
  // A degenerate problem makes the ends undefined, and is rejected later.
  const broken = Number.isFinite(scope[name]) && brokenRule(name, hypothesis, scope[name], value);
  if (broken)
    throw new DefinitionError({
      where,
      problem: `the test range is not contained in the hypothesis: ${broken}`,
      advice: 'Narrow the range under `testRanges`.',
    });
}

/** Whether a trial lies within the test ranges of the parameters and satisfies the `where` conditions. */
export function admissible(subject: Subject, trial: Trial): boolean {
  return brokenConditions(subject, trial, buildWorld(subject, trial.instance)).next().value === undefined;
}

/** Every range and condition that a trial breaks in its world, with the values that break it. */
export function* brokenConditions(
  subject: Subject,
  trial: Trial,
  world: World,
  rules = subject.theorem.parameters,
): Generator<string, undefined> {
  const { theorem, id } = subject;
  const scope = scopeOf(subject, trial, world, floatField);
  const value = (formula: string): number => compile(formula, floatField, `theorem ${id}`)(scope) as unknown as number;
  for (const [name, rule] of Object.entries(rules)) {
    const broken = brokenRule(name, rule, scope[name] as unknown as number, value);
    if (broken !== undefined) yield broken;
  }
  // A scenario certifies an infinite constant where it has no bound: the assumption is false there.
  for (const { requirement } of requirementsOf(subject.library, theorem, `theorem ${id}`))
    for (const symbol of requirement.symbols)
      if (floatField.toNumber(scope[symbol]) === Number.POSITIVE_INFINITY) yield `${symbol} = Infinity`;
  // Steps of 1/L, or of h_k/L, have no length where L = 0. A schedule may lack its first one alone, which is not used.
  const letters: Record<string, Scalar> = {};
  const atSteps = [0, 1].map((k) => ({ ...scope, k: floatField.of(k) }));
  for (const [name, [, letter]] of Object.entries(theorem.method?.parameters ?? {})) {
    const formula = under(theorem.with, name) ?? letter;
    const symbols = freeSymbols(formula);
    if (!symbols.every((symbol) => symbol in atSteps[0])) continue;
    const told = atSteps.map(compile(formula, floatField, `theorem ${id}`));
    if (!told.some(Number.isFinite)) yield `${name} = ${formula} = ${told[1]}`;
    if (!symbols.includes('k')) letters[name] = told[0];
  }
  const all = { ...scope, ...letters };
  for (const divisor of constantDivisors(theorem.method?.checked)) {
    if (!freeSymbols(divisor).every((symbol) => symbol in all)) continue;
    if (floatField.toNumber(compile(divisor, floatField, `theorem ${id}`)(all)) === 0)
      yield `the method divides by ${divisor} = 0`;
  }
  for (const condition of theorem.where) {
    if (value(condition) !== 0) continue;
    const values = freeSymbols(condition).map((symbol) => `${symbol} = ${scope[symbol]}`);
    yield spoken(`"${condition}" false with ${values.join(', ')}`);
  }
}

/** How a parameter breaks its rule, if it does. */
function brokenRule(
  name: string,
  rule: ParameterRule,
  x: number,
  value: (formula: string) => number,
): string | undefined {
  if (!Number.isFinite(x)) return `${name} = ${x}`;
  if (rule.kind === 'choice')
    return rule.values.includes(x) ? undefined : `${name} = ${x}, not one of ${rule.values.join(', ')}`;
  if (rule.kind === 'formula') return undefined;
  const [low, high] = [endValue(rule.low, value), endValue(rule.high, value)];
  const inside =
    (rule.open.low ? x > low : x >= low) &&
    (rule.open.high ? x < high : x <= high) &&
    (!rule.whole || Number.isInteger(x));
  return inside
    ? undefined
    : `${name} = ${x}, not ${rule.whole ? 'a whole number ' : ''}in ${interval(rule, low, high)}`;
}

/** '(0, 2/L] = (0, 0.5]' */
function interval(rule: Extract<ParameterRule, { kind: 'range' }>, low: number, high: number): string {
  const between = (a: string | number, b: string | number): string =>
    `${rule.open.low ? '(' : '['}${a}, ${b}${rule.open.high || isInfinite(rule.high) ? ')' : ']'}`;
  const [text, numbers] = [between(rule.low, rule.high), between(low, high).replaceAll('Infinity', 'inf')];
  return text === numbers ? text : `${text} = ${numbers}`;
}

function drawWhole(low: number, high: number, random: Stream): number {
  const u = random.index(5);
  if (u === 0) return low;
  if (u === 1) return high;
  const from = Math.max(low, 0.5);
  return Math.min(high, Math.max(low, Math.round(from * (high / from) ** random.uniform())));
}

function drawOne(
  rule: Exclude<ParameterRule, { kind: 'formula' }>,
  scope: Record<string, number>,
  random: Stream,
  where: string,
): number {
  if (rule.kind === 'choice') return rule.values[random.index(rule.values.length)];
  const value = (formula: string): number => compile(formula, floatField, where)(scope as never) as unknown as number;
  const [low, high] = [value(rule.low), value(rule.high)];
  if (!(low <= high)) throw new OutsideRegion(`the range [${rule.low}, ${rule.high}] = [${low}, ${high}] is empty`);
  if (rule.whole) return drawWhole(Math.ceil(low), Math.floor(high), random);
  if (!Number.isFinite(low) || !Number.isFinite(high))
    throw new DefinitionError({
      where,
      problem: `cannot sample from the unbounded range [${low}, ${high}]`,
      advice: 'Give a bounded range under `testRanges`.',
    });
  const inside = (u: number): number =>
    rule.scale === 'log' && low > 0 ? low * (high / low) ** u : low + u * (high - low);
  const edge = random.index(6);
  if (edge === 0) return inward(low, high, rule.open.low ? 1e-3 : 0, inside);
  if (edge === 1) return inward(high, low, rule.open.high ? 1e-3 : 0, (u) => inside(1 - u));
  return inside(0.001 + 0.998 * random.uniform());
}

/** An end of a range; a few ulps inside where it was computed, or a thousandth inside where it is open. */
function inward(end: number, other: number, open: number, inside: (u: number) => number): number {
  if (open > 0) return inside(open);
  return Number.isInteger(end) ? end : end + (other - end) * 4 * Number.EPSILON;
}
