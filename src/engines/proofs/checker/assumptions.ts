/** Turns the assumptions of a theorem into named inequalities, and into hypotheses on their constants. */

import { append } from '../../../common/arrays.ts';
import { type CheckedCondition, checkCondition, START } from '../../../language/check/condition.ts';
import { apply, COUNT, HORIZON, literal, reference } from '../../../language/ir/build.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import { usesSymbol } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Recognition } from '../../../language/ir/statement.ts';
import { symbolFor } from '../../../language/ir/symbols.ts';
import { conjuncts, contains, isQuery, mentions, rewrite } from '../../../language/ir/traverse.ts';
import { assumptions as BUILT_IN } from '../../../model/library/assumptions.ts';
import * as table from '../../../model/library/interpolation.ts';
import {
  conditionAssumption,
  isCondition,
  type Requirement,
  rangeOfConstant,
} from '../../../model/problems/assumption.ts';
import type { BoundDirection } from '../../../model/problems/conditions/constants.ts';
import { reject } from './field.ts';

/** An inequality that holds for all values of its free variables, with the theorem's names for its constants. */
export interface Condition extends CheckedCondition {
  /** The function that f, or the operator A, stands for in it: '', 'each', or a name such as 'h' or 'B'. */
  readonly target: string;
  readonly isOnSet: boolean;
  /** Whether it holds for every subgradient, and not only for those that the oracle returns. */
  readonly anySubgradient: boolean;
  /** The assumptions that it rests on. */
  readonly needs: readonly string[];
}

/** An inequality between constants that the `assuming` of a proof may list. */
export interface Exclusion {
  readonly condition: Expr;
  /** The problems that satisfy the assumptions if the opposite inequality holds strictly. */
  readonly leaves: 'nothing' | 'constant functions' | 'any';
}

export interface Assumptions {
  /** Tests for an assumption such as 'smooth' or 'monotone@A', declared or implied. */
  has(fact: string): boolean;
  constantsOf(fact: string): readonly Expr[] | undefined;
  /** Whether x* exists: a minimizer, a zero, a fixed point, or the comparator of an online problem. */
  readonly hasSolution: boolean;
  readonly hasFixedPoint: boolean;
  /** Whether f* exists, and whether it is the value of the objective at x*. */
  readonly hasMinimum: boolean;
  readonly isAttained: boolean;
  /** Whether a run from a solution is known to be a limit of runs with D > 0 and Delta > 0. */
  readonly canMoveStart: boolean;
  /** Returns the function that a symbol denotes. With `splittable`, A and B are the subdifferentials of f and h. */
  nameOf(symbol: string): string;
  /** The assumptions as they were declared, without their constants. */
  readonly declared: readonly string[];
  readonly constants: readonly string[];
  readonly definitions: ReadonlyMap<string, Expr>;
  /** The ranges of the constants, from the definitions of their classes. */
  readonly domain: readonly Expr[];
  /** Each use of a constant in an assumption, and whether it is an upper or a lower bound there. */
  readonly directions: readonly (readonly [constant: string, bound: BoundDirection])[];
  readonly exclusions: readonly Exclusion[];
  readonly conditions: ReadonlyMap<string, Condition>;
}

/** Tests whether a condition refers to x_0. */
export const mentionsStart = ({ holds, when }: CheckedCondition): boolean =>
  [holds, when ?? holds].some((formula) => mentions(formula, START));

export const symbolNamed = (symbol: string): Expr => (symbol === COUNT.symbol ? reference(COUNT) : symbolic(symbol));

const withConstants = (expr: Expr, values: ReadonlyMap<string, Expr>): Expr =>
  rewrite(expr, (part) =>
    part.op === 'variable' && part.variable.role === 'parameter' ? values.get(part.variable.symbol) : undefined,
  );

const instantiated = ({ holds, when }: CheckedCondition, values: ReadonlyMap<string, Expr>): CheckedCondition => ({
  holds: withConstants(holds, values),
  when: when && withConstants(when, values),
  constants: [],
});

/**
 * @param bounds - The constants of hypotheses such as `|x_0 - x*| <= R`.
 * @throws {@link UnsupportedError} for an assumption that proofs do not model.
 */
export function readAssumptions(
  assumed: readonly Requirement[],
  bounds: readonly string[],
  recognitions: readonly Recognition[] = [],
): Assumptions {
  const restricted = recognitions.filter(({ impliesClassOn }) => impliesClassOn !== 'space');
  const declared = assumed.filter(({ text }) => !restricted.some(({ tested }) => tested === text));
  const { facts, constants, domain, definitions, directions } = readConstants(declared);
  addImpliedFacts(facts, declared);
  const conditions = definingConditions(facts, declared);
  addDerivedConditions(conditions, facts);
  // An assumption on some points gives only its own inequality there, and none of the consequences of its class.
  for (const [i, { tested, impliesClassOn }] of restricted.entries()) {
    const need = assumed.find(({ text }) => text === tested) ?? reject(`${tested} is not assumed`);
    const own = readConstants([need]);
    for (const name of own.constants) constants.add(name);
    if (impliesClassOn === 'nothing') continue;
    append(domain, own.domain);
    append(directions, own.directions);
    for (const [name, condition] of definingConditions(own.facts, [need]))
      conditions.set(conditions.has(name) ? `restricted${i + 1}` : name, {
        ...condition,
        isOnSet: true,
        anySubgradient: false,
      });
  }
  removeInapplicable(conditions, facts);
  const has = (fact: string): boolean => facts.has(fact);
  const hasFixedPoint = has('fixed-point') || has('fixed-point@T');
  const isAttained = has('minimizer') || has('composite');
  return {
    has,
    hasSolution: isAttained || hasFixedPoint || has('zero') || has('online-losses'),
    hasFixedPoint,
    hasMinimum: has('bounded-below') || has('composite'),
    isAttained,
    canMoveStart: assumed.every(({ property }) => table.ALLOW_MOVING_START.includes(property)),
    nameOf: (symbol) => (has('splittable') ? ({ A: 'f', B: 'h' }[symbol] ?? symbol) : symbol),
    constantsOf: (fact) => facts.get(fact),
    declared: declared.map(({ fact }) => fact),
    constants: [...constants],
    definitions,
    domain,
    directions,
    exclusions: exclusionsOf(facts, [
      ...[...constants].filter((name) => domain.some((range) => usesSymbol(range, name)) || name === COUNT.symbol),
      ...bounds,
    ]),
    conditions,
  };
}

/** The constants of each property of the problem. */
type Facts = Map<string, readonly Expr[]>;

export function modeledDefinition({ property, target, fact }: Requirement) {
  const definition = isCondition(property)
    ? conditionAssumption(property)
    : Object.hasOwn(BUILT_IN, property) && BUILT_IN[property];
  if (!definition || !(definition.holds || table.MODELED_ASSUMPTIONS.includes(property)))
    return reject(`proofs do not model the assumption ${fact}`);
  if (!['', 'each', 'set', 'h', 'A', 'B', 'T'].includes(target) || (!definition.holds && target))
    reject(`proofs do not model assumptions about ${target}, as in ${fact}`);
  if (!target && table.OF_OPERATORS.includes(property)) reject(`${fact} must name its operator: @A, @B or @T`);
  return definition;
}

/** Names the constants of the declared assumptions, and collects their ranges. */
function readConstants(declared: readonly Requirement[]) {
  const facts = new Map<string, readonly Expr[]>();
  const constants = new Set<string>();
  const domain: Expr[] = [];
  const definitions = new Map<string, Expr>();
  const directions: [string, BoundDirection][] = [];
  for (const assumption of declared) {
    const { symbols, fact } = assumption;
    const definition = modeledDefinition(assumption);
    // A constant without a name is only known to exist.
    const names = (definition.constants ?? []).map(({ symbol }, i) => symbols[i] ?? `${symbol} of ${fact}`);
    if (facts.has(fact) && names.length > 0 && symbols.length === 0) continue;
    facts.set(fact, names.map(symbolNamed));
    for (const [i, name] of names.entries()) {
      const { symbol, is } = definition.constants![i];
      const isCount = symbol === COUNT.symbol;
      if (name === HORIZON.symbol || (name === COUNT.symbol && !isCount))
        reject(`the constant ${name} of ${fact} would be taken for a number of iterations or components; rename it`);
      if (isCount && name !== COUNT.symbol) definitions.set(name, reference(COUNT));
      const range = rangeOfConstant(definition, symbol);
      append(domain, conjuncts(withConstants(range, new Map([[symbolFor(symbol), symbolNamed(name)]]))));
      directions.push([name, is]);
      constants.add(name);
    }
  }
  return { facts, constants, domain, definitions, directions };
}

function addImpliedFacts(facts: Facts, declared: readonly Requirement[]): void {
  for (const { premise, conclusion } of table.IMPLICATIONS) {
    const values = match([premise], '', facts);
    if (values && !facts.has(conclusion.fact))
      facts.set(
        conclusion.fact,
        conclusion.symbols.map((name) => values.get(name)!),
      );
  }
  // With a feasible set, h is its indicator function and x* lies in it.
  const unconstrained = declared.find(({ property }) => ['composite', 'zero', 'fixed-point'].includes(property));
  if (facts.has('feasible-set') && unconstrained)
    reject(`proofs do not model a feasible set next to ${unconstrained.fact}`);
  if (facts.has('feasible-set') && facts.has('minimizer')) facts.set('composite', []);
  if (facts.has('splittable') && facts.has('minimizer')) facts.set('composite', []).set('convex@h', []);
  if (facts.has('finite-sum') && facts.has('coordinates')) reject('n counts both components and coordinates');
}

/** Returns the inequalities that define the properties, by the names under which a proof cites them. */
function definingConditions(facts: Facts, declared: readonly Requirement[]): Map<string, Condition> {
  const conditions = new Map<string, Condition>();
  const known = [...declared, ...table.IMPLICATIONS.map(({ conclusion }) => conclusion)];
  for (const [fact, values] of facts) {
    const { property, target } = known.find((assumption) => assumption.fact === fact)!;
    const definition = isCondition(property) ? conditionAssumption(property) : BUILT_IN[property];
    const named = new Map((definition?.constants ?? []).map(({ symbol }, i) => [symbol, values[i]]));
    const name = isCondition(property)
      ? `assumption${declared.findIndex((assumption) => assumption.fact === fact) + 1}`
      : property;
    const isOnSet = target === 'set' || (facts.has('convex@h') && table.ON_FEASIBLE_SET.includes(property));
    const inequalities = (definition?.holds ?? [])
      .map((condition) => instantiated(condition, named))
      .filter(({ holds }) => contains(holds, ({ op }) => op === 'oracle') && holds.args[0]?.type.kind === 'scalar');
    for (const [i, checked] of inequalities.entries())
      conditions.set(`${name}${i > 0 ? i + 1 : ''}${target && `@${target}`}`, {
        ...checked,
        target: target === 'set' ? '' : target,
        isOnSet,
        anySubgradient: !isOnSet && table.FOR_EVERY_SUBGRADIENT.includes(property),
        needs: [fact],
      });
  }
  return conditions;
}

/** Adds the interpolation conditions and the other consequences of library/interpolation.ts. */
function addDerivedConditions(conditions: Map<string, Condition>, facts: Facts): void {
  for (const target of ['', 'each', 'h'])
    for (const { name, needs, holds, isOnSet = false } of table.DERIVED_CONDITIONS) {
      const values = match(needs, target, facts);
      const key = target ? `${name}@${target}` : name;
      const used = needs.map((need) => need.fact + (target && `@${target}`));
      if (!values || conditions.has(key)) continue;
      const checked = checkCondition(
        { text: holds, where: name },
        [...values.keys()].filter((symbol) => symbol !== COUNT.symbol),
      );
      conditions.set(key, { ...instantiated(checked, values), target, isOnSet, anySubgradient: true, needs: used });
    }
}

/** Removes the conditions in which x* or f* would have the wrong meaning. */
function removeInapplicable(conditions: Map<string, Condition>, facts: Facts): void {
  // In a composite problem f* is the minimum of f + h, which the conditions on f alone do not mean.
  for (const [key, { holds, target }] of conditions)
    if (
      key !== 'optimality' &&
      (target || facts.has('composite')) &&
      contains(holds, (part) => isQuery(part, 'minimum'))
    )
      conditions.delete(key);
  if (facts.has('convex@h')) conditions.delete('range-interpolation');
  // In an online problem x* is any feasible point, of which nothing else is assumed.
  for (const [key, { holds }] of facts.has('online-losses') ? conditions : [])
    if (contains(holds, (part) => isQuery(part, 'minimizer'))) conditions.delete(key);
}

/** Returns the theorem's constants by the names that some assumptions use, if it has them all. */
function match(needs: readonly Requirement[], target: string, facts: ReadonlyMap<string, readonly Expr[]>) {
  const values = new Map<string, Expr>();
  for (const { fact, symbols } of needs) {
    const own = facts.get(target ? `${fact}@${target}` : fact);
    if (!own) return undefined;
    for (const [i, name] of symbols.entries()) values.set(name, own[i]);
  }
  return values;
}

function exclusionsOf(facts: ReadonlyMap<string, readonly Expr[]>, constants: readonly string[]): Exclusion[] {
  const first = (properties: readonly string[], target: string): Expr[] =>
    properties.flatMap((property) => facts.get(property + target)?.[0] ?? []);
  // The constant of the PL inequality can be n times that of smoothness along coordinates, and f + h can grow faster
  // than f.
  const isOfOther = facts.has('coordinate-smooth') || facts.has('convex@h');
  const lowerCurvatures = Object.entries(table.LOWER_CURVATURES).filter(
    ([, leaves]) => !isOfOther || leaves === 'nothing',
  );
  const exclusions: Exclusion[] = [];
  const add = (condition: Expr, leaves: Exclusion['leaves']): void => {
    const isEmpty = leaves === 'constant functions' && facts.has('strongly-convex');
    exclusions.push({ condition, leaves: isEmpty ? 'nothing' : leaves });
  };
  const addOrder = (mu: Expr, L: Expr, leaves: Exclusion['leaves']): void => {
    add(apply('<', [mu, L]), leaves);
    add(apply('<=', [mu, L]), leaves);
  };
  for (const [lower, upper] of COMPARABLE_TARGETS)
    for (const [property, leaves] of lowerCurvatures)
      for (const mu of first([property], lower))
        for (const L of first(table.UPPER_CURVATURES, upper)) addOrder(mu, L, leaves);
  const [L, n] = facts.get('coordinate-smooth') ?? [];
  if (L && !facts.has('convex@h'))
    for (const mu of first(['pl'], '')) addOrder(mu, apply('multiply', [n, L]), 'constant functions');
  if (facts.has('unbiased'))
    for (const rho of first(['strong-growth'], '')) add(apply('>=', [rho, literal(1)]), 'constant functions');
  for (const name of [...constants, 'D', 'Delta']) add(apply('>', [symbolNamed(name), literal(0)]), 'any');
  return exclusions;
}

/** The targets of a lower and of an upper bound on the same curvature. */
const COMPARABLE_TARGETS = [
  ['', ''],
  ['', '@each'],
  ['@A', '@A'],
  ['@B', '@B'],
];
