/** Turns the values that a user gives, such as eta = 1/L, into numbers for the free parameters of a theorem. */

import { InstanceError } from '../../../common/errors.ts';
import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import { hypothesisOf } from '../setup/hypotheses.ts';
import { bindParameters, definedParameters } from './bindParameters.ts';
import { minimizeBound } from './tuneBound.ts';

type Rules = Theorem['parameters'];
type Values = Readonly<Record<string, number>>;

/** Numbers, or formulas in the constants, the horizon and the other given values. */
export type GivenValues = Readonly<Record<string, number | string>>;

export const withoutFormulas = (given: GivenValues = {}): Values =>
  Object.fromEntries(Object.entries(given).filter(([, value]) => typeof value === 'number')) as Values;

/**
 * Evaluates the formulas among the given values, in their order.
 *
 * @param constants - Called only if there is a formula. Parameters in its result are ignored.
 * @throws {@link InstanceError} if a formula uses a symbol without a value, or is not finite.
 */
export function evaluateGiven(theorem: Theorem, given: GivenValues, constants: () => Values): Values {
  const values = { ...withoutFormulas(given) };
  for (const [name, text] of Object.entries(given)) {
    if (typeof text === 'number') continue;
    const isFinal = (symbol: string): boolean => !(symbol in theorem.parameters || symbol in given);
    const scope = { ...Object.fromEntries(Object.entries(constants()).filter(([key]) => isFinal(key))), ...values };
    const formula = theorem.parse(text);
    const unknown = freeSymbols(formula).find((symbol) => !(symbol in scope));
    values[name] = unknown === undefined ? evaluate(formula, scope) : Number.NaN;
    if (!Number.isFinite(values[name]))
      throw new InstanceError({
        where: `${name} = ${text}`,
        problem: unknown === undefined ? `the value is ${values[name]}` : `${unknown} has no fixed value`,
        advice: 'A formula may use the constants of the problem, the horizon, and the other given values.',
      });
  }
  return values;
}

/** Returns the definition of a parameter, or the ends of its range. */
export const formulasOf = (rule: Rules[string]): Expr[] =>
  rule.kind === 'formula' ? [rule.formula] : rule.kind === 'range' ? [rule.low, rule.high] : [];

/** Returns the rules of the named parameters and of those that they depend on. A given value ends a chain. */
export function rulesBehind(rules: Rules, names: readonly string[], given: Values = {}): Rules {
  const needed = new Set(names);
  for (const name of needed) {
    if (!Object.hasOwn(rules, name) || name in given) continue;
    const formulas = [rules[name], hypothesisOf(rules[name])].flatMap(formulasOf);
    for (const symbol of formulas.flatMap((formula) => freeSymbols(formula))) needed.add(symbol);
  }
  return Object.fromEntries(Object.entries(rules).filter(([name]) => needed.has(name)));
}

/**
 * Like `bindParameters`, but also finds one of the solutions of a definition that has no inverse, such as
 * eta = min(h/L, c/sqrt(T)). The caller must still test the hypotheses.
 */
export function solveDefinitions(rules: Rules, given: Values, constants: Values): Values {
  let values = bindParameters(rules, given, constants);
  for (const name of definedParameters(rules, values)) {
    const { [name]: target, ...others } = values;
    const solution = searchSolution(rulesBehind(rules, [name], others), name, target, others, constants);
    if (solution) values = bindParameters(rules, { ...values, ...solution }, constants);
  }
  return values;
}

/** The pattern search ends within this relative distance of a solution. */
const BRACKET = 0.1;

/** Approaches a solution within the ranges by a pattern search, and finishes by bisection. */
function searchSolution(rules: Rules, name: string, target: number, fixed: Values, constants: Values) {
  const mismatch = (scope: Values): number => Math.abs(Math.log(scope[name] / target));
  // The weight makes the mismatch matter more than the distance from typical values.
  const cost = (scope: Values): number => pow(mismatch(scope) + 1e-4, 20);
  const near = minimizeBound(rules, constants, cost, { fixed, staysTypical: true })?.free;
  if (!near) return undefined;
  const unknowns = Object.keys(near).filter((symbol) => {
    const rule = symbol in fixed ? undefined : hypothesisOf(rules[symbol]);
    return rule?.kind === 'range' && !rule.isInteger;
  });
  const isAbove = (free: Values): boolean =>
    minimizeBound(rules, constants, () => 1, { fixed: free })!.scope[name] > target;
  for (const moved of [...unknowns.map((symbol) => [symbol]).reverse(), unknowns]) {
    const scaled = (factor: number): Values => ({
      ...near,
      ...Object.fromEntries(moved.map((symbol) => [symbol, factor * near[symbol]])),
    });
    let low = 1 - BRACKET;
    let high = 1 + BRACKET;
    const isRising = isAbove(scaled(high));
    if (isAbove(scaled(low)) === isRising) continue;
    while (high - low > 2 * Number.EPSILON) {
      const middle = (low + high) / 2;
      if (isAbove(scaled(middle)) === isRising) high = middle;
      else low = middle;
    }
    return scaled(low);
  }
  return near;
}
