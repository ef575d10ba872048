/** Infers the unit of each constant of a condition, and whether it is an upper or a lower bound. */

import type { CheckedCondition } from '../../../language/check/condition.ts';
import { partsOfCondition } from '../../../language/check/condition.ts';
import { UnitInference } from '../../../language/check/unitInference.ts';
import { literal } from '../../../language/ir/build.ts';
import { type Dimension, sameDimension } from '../../../language/ir/dimension.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import { conjuncts, contains, isApply, rewrite } from '../../../language/ir/traverse.ts';

/** A condition stays true if an upper bound grows or a lower bound shrinks. Any other constant is exact. */
export type BoundDirection = 'upper' | 'lower' | 'exact';

/**
 * How a value changes when a constant grows. It is 0 if that is unclear, and undefined if the value does not depend on
 * it.
 */
type Trend = 1 | -1 | 0 | undefined;

const opposite = (a: Trend): Trend => a && (-a as Trend);
const combined = (a: Trend, b: Trend): Trend => (a === undefined || a === b ? b : b === undefined ? a : 0);

export function directionOf(name: string, conditions: readonly CheckedCondition[]): BoundDirection {
  const slack = conditions.flatMap(({ holds }) => conjuncts(holds)).map((comparison) => slackTrend(comparison, name));
  const trend = slack.reduce(combined);
  return trend ? (trend > 0 ? 'upper' : 'lower') : 'exact';
}

/** Returns how the slack of a comparison, its greater side minus its lesser side, changes when a constant grows. */
function slackTrend(comparison: Expr, name: string): Trend {
  const [left, right] = comparison.args.map((side) => trendOf(side, name));
  const trend = isApply(comparison, '>', '>=') ? combined(left, opposite(right)) : combined(opposite(left), right);
  return isApply(comparison, '=') && trend !== undefined ? 0 : trend;
}

/**
 * Returns how an expression changes when a constant grows. It assumes that factors, divisors and bases are not
 * negative.
 */
function trendOf(expr: Expr, name: string): Trend {
  if (expr.op === 'variable') return hasParameter(expr, name) ? 1 : undefined;
  const trends = expr.args.map((arg) => trendOf(arg, name));
  const [a, b] = trends;
  if (isApply(expr, 'add', 'multiply')) return combined(a, b);
  if (isApply(expr, 'subtract', 'divide', 'divideOrZero')) return combined(a, opposite(b));
  if (isApply(expr, 'negate')) return opposite(a);
  if (expr.op === 'reduce' || expr.op === 'statistic') return trends.at(-1);
  if ((isApply(expr, 'power') && b === undefined) || isApply(expr, 'sqrt', 'exp', 'log')) return a;
  return trends.every((trend) => trend === undefined) ? undefined : 0;
}

/** Two values of the symbolic exponents. A unit that is the same for both does not depend on them. */
const TRIAL_EXPONENTS = [0.375, 0.625];

/**
 * Returns the unit that a constant must have, such as F/X^2 for the L of |∇f(x) - ∇f(y)| <= L*|x - y|, if there is
 * exactly one. The unit of the L in L*|x - y|^nu 'varies' with nu.
 */
export function impliedUnit(name: string, conditions: readonly CheckedCondition[]): Dimension | 'varies' | undefined {
  const parts = conditions.flatMap(partsOfCondition);
  const unit = unitIn(parts, name, symbolic);
  if (unit) return unit;
  const isExponent = (symbol: string): boolean =>
    parts.some((expr) => contains(expr, (part) => isApply(part, 'power') && hasParameter(part.args[1], symbol)));
  const [first, second] = TRIAL_EXPONENTS.map((value) =>
    unitIn(parts, name, (symbol) => (isExponent(symbol) ? literal(value) : symbolic(symbol))),
  );
  return first && second && (sameDimension(first, second) ? first : 'varies');
}

const isParameter = (expr: Expr): expr is ExprOf<'variable'> =>
  expr.op === 'variable' && expr.variable.role === 'parameter';

const hasParameter = (expr: Expr, name: string): boolean =>
  contains(expr, (part) => isParameter(part) && part.variable.name === name);

/** @param constant - Replaces each constant by its name, since each condition has its own variable objects. */
function unitIn(parts: readonly Expr[], name: string, constant: (name: string) => Expr): Dimension | undefined {
  const units = new UnitInference((of) => (of.type.kind === 'vector' ? { F: 0, X: 1 } : undefined));
  const fits = (expr: Expr): unknown =>
    units.dimensionOf(rewrite(expr, (part) => (isParameter(part) ? constant(part.variable.name) : undefined)));
  return parts.every(fits) ? units.dimensionOf(constant(name)) : undefined;
}
