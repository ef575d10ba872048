/**
 * Binds the values that a user gives to the parameters of a theorem.
 *
 * A parameter is free, such as h in (0, 1], or defined, such as eta = h/L. A definition is a hypothesis: the method may
 * use eta while the bound uses h, so a value for eta must also determine h.
 */

import { FormulaError } from '../../../common/errors.ts';
import { evaluate, freeSymbols, hasPlaceholder, mapLeaves, valueKey, withValue } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { UNKNOWN, unknownIn } from '../../../language/ir/solve.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import { hypothesisOf } from '../setup/hypotheses.ts';
import { DEFINITION_SLACK } from '../tolerances.ts';

type Rules = Theorem['parameters'];
type Values = Readonly<Record<string, number>>;

/** The definition of a parameter that was given a value. */
interface Equation {
  readonly name: string;
  /** The definition in terms of constants and free parameters. */
  readonly formula: Expr;
  /** The free parameter that the equation determines, if exactly one has no value. */
  readonly unknown?: string;
}

/**
 * Replaces the value of each defined parameter by the value of the free parameter that it determines.
 *
 * A value that agrees with its definition is removed, so that every arithmetic evaluates the definition itself. Any
 * other value is kept. The caller's check of the hypotheses reports it, as it does a solution outside its range.
 *
 * @param rules - The parameters of the theorem.
 * @param given - The user's values. Symbols that are not parameters are returned unchanged.
 * @param constants - The constants of the problem, and the horizon.
 */
export function bindParameters(rules: Rules, given: Values, constants: Values): Values {
  const bound = { ...given };
  for (const { name, formula, unknown } of listEquations(rules, given)) {
    const scope = { ...constants, ...bound };
    if (!freeSymbols(formula).every((symbol) => symbol === unknown || symbol in scope)) continue;
    const target = given[name];
    if (unknown === undefined) {
      if (agrees(target, evaluate(formula, scope))) delete bound[name];
      continue;
    }
    // Exact values come first, because (1/L)*L may round to a number outside (0, 1].
    const candidates = [...exactValues(hypothesisOf(rules[unknown]), scope), ...solve(formula, unknown, target, scope)];
    const solution = candidates
      .filter(Number.isFinite)
      .find((value) => agrees(target, evaluate(formula, { ...scope, [unknown]: value })));
    if (solution === undefined) continue;
    bound[unknown] = solution;
    delete bound[name];
  }
  return bound;
}

/** Lists the defined parameters among the given values. */
export const definedParameters = (rules: Rules, given: Values): string[] =>
  listEquations(rules, given).map(({ name }) => name);

/** Lists the free parameters that {@link bindParameters} solves for. */
export const determinedParameters = (rules: Rules, given: Values): string[] =>
  listEquations(rules, given).flatMap(({ unknown }) => unknown ?? []);

/** Adds default values, except for the free parameters that the given values determine. */
export function withDefaults(rules: Rules, given: Values, defaults: Values): Values {
  const values = { ...defaults, ...given };
  for (const name of determinedParameters(rules, given)) delete values[name];
  return values;
}

/** Describes how a value contradicts the definition of its parameter, if it does. */
export function brokenDefinition(
  name: string,
  rule: ParameterRule,
  value: number,
  compute: (formula: Expr) => number,
): string | undefined {
  const definition = definitionOf(rule);
  if (!definition) return undefined;
  const required = compute(definition);
  if (agrees(value, required)) return undefined;
  const sides = new Set([formulaText(definition), String(required)]);
  return `${name} = ${value}, but the theorem requires ${name} = ${[...sides].join(' = ')}`;
}

/** Returns the formula that a theorem prescribes. Neither a `?` nor a test value within a wider range is one. */
function definitionOf(rule: ParameterRule): Expr | undefined {
  const hypothesis = hypothesisOf(rule);
  return hypothesis.kind === 'formula' && !hasPlaceholder(hypothesis.formula) ? hypothesis.formula : undefined;
}

function listEquations(rules: Rules, given: Values): Equation[] {
  const equations: Equation[] = [];
  // Test generation passes through here at every draw, and gives no defined parameter.
  if (!Object.keys(given).some((name) => rules[name]?.kind === 'formula')) return equations;
  const isUnset = (symbol: string): boolean =>
    Object.hasOwn(rules, symbol) && given[symbol] === undefined && !equations.some(({ unknown }) => unknown === symbol);
  const earlier = new Map<string, Expr>();
  for (const [name, rule] of Object.entries(rules)) {
    const definition = definitionOf(rule);
    if (!definition) continue;
    const formula = mapLeaves(definition, (use) => earlier.get(valueKey(use)));
    earlier.set(name, formula);
    if (given[name] === undefined) continue;
    const unset = freeSymbols(formula).filter(isUnset);
    equations.push({ name, formula, unknown: unset.length === 1 ? unset[0] : undefined });
  }
  return equations;
}

const agrees = (value: number, required: number): boolean =>
  Number.isFinite(value) && Math.abs(value - required) <= DEFINITION_SLACK * Math.abs(value);

/** Returns the values of a choice, or the ends of a range as far as the scope determines them. */
function exactValues(rule: ParameterRule, scope: Values): readonly number[] {
  if (rule.kind === 'formula') return [];
  if (rule.kind === 'choice') return rule.values;
  return [rule.low, rule.high]
    .filter((end) => freeSymbols(end).every((symbol) => symbol in scope))
    .map((end) => evaluate(end, scope));
}

/** Solves `formula = target`. Returns the solution with and without rounding, or nothing if there is no inverse. */
function solve(formula: Expr, unknown: string, target: number, scope: Values): number[] {
  try {
    const solution = unknownIn(withValue(formula, unknown, UNKNOWN), target, scope);
    return [Number(solution.toPrecision(14)), solution];
  } catch (error) {
    if (error instanceof FormulaError) return [];
    throw error;
  }
}
