/** Recognizes the limits that inequalities set on a symbol. */

import { COUNTER } from './build.ts';
import type { Expr } from './nodes.ts';
import { contains, isApply, isVariable, offsetFrom } from './traverse.ts';

export interface Inequality {
  readonly lesser: Expr;
  readonly greater: Expr;
  readonly isStrict: boolean;
}

export interface Limit {
  readonly side: 'lower' | 'upper';
  readonly value: Expr;
  readonly isStrict: boolean;
}

export function asInequality(condition: Expr): Inequality | undefined {
  if (!isApply(condition, '<', '<=', '>', '>=')) return undefined;
  const [lesser, greater] = condition.primitive.startsWith('<') ? condition.args : condition.args.toReversed();
  return { lesser, greater, isStrict: !condition.primitive.endsWith('=') };
}

/** Tests for a parameter, or for any term of a sequence. */
export const isUseOf = (expr: Expr, symbol: string): boolean =>
  expr.op === 'variable' && expr.variable.symbol === symbol && ['parameter', 'definition'].includes(expr.variable.role);

export const usesSymbol = (expr: Expr, symbol: string): boolean => contains(expr, (part) => isUseOf(part, symbol));

/** Tests for a parameter, or for the term of a sequence in iteration k. */
export const isBareSymbol = (expr: Expr, symbol: string): boolean =>
  isUseOf(expr, symbol) && expr.args.every((index) => isVariable(index, COUNTER));

/** Returns the limit of `eta <= 1/L`, where the symbol is alone on one side and missing from the other. */
export function directLimit(condition: Expr, symbol: string): Limit | undefined {
  const inequality = asInequality(condition);
  if (!inequality) return undefined;
  const { lesser, greater, isStrict } = inequality;
  if (isBareSymbol(lesser, symbol) && !usesSymbol(greater, symbol)) return { side: 'upper', value: greater, isStrict };
  if (isBareSymbol(greater, symbol) && !usesSymbol(lesser, symbol)) return { side: 'lower', value: lesser, isStrict };
  return undefined;
}

export type Trend = 'nonincreasing' | 'decreasing' | 'nondecreasing' | 'increasing';

/** Recognizes a comparison of the term k of a sequence with the term before or after it. */
export function trendOf(condition: Expr, symbol: string): Trend | undefined {
  const inequality = asInequality(condition);
  if (!inequality) return undefined;
  const timeOffset = (side: Expr): number | undefined =>
    isUseOf(side, symbol) && side.args.length === 1 ? offsetFrom(side.args[0], COUNTER) : undefined;
  const lesser = timeOffset(inequality.lesser) ?? Number.NaN;
  const greater = timeOffset(inequality.greater) ?? Number.NaN;
  if (lesser * greater !== 0 || Math.abs(lesser - greater) !== 1) return undefined;
  if (lesser > greater) return inequality.isStrict ? 'decreasing' : 'nonincreasing';
  return inequality.isStrict ? 'increasing' : 'nondecreasing';
}
