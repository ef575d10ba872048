/** Solves inequalities for a symbol. A solution may be wrong where a factor is 0, so no proof may rely on it. */

import { apply, literal } from './build.ts';
import { type Inequality, isBareSymbol, type Limit, usesSymbol } from './inequalities.ts';
import { constantValue, type Intervals, intervalOf, REALS, signOf } from './intervals.ts';
import type { Expr, ExprOf } from './nodes.ts';
import { isApply, isLiteral } from './traverse.ts';

/**
 * Turns `eta*L <= 1` into the limit 1/L of eta, and `|h| < 1` into two limits of h.
 *
 * @returns undefined if the symbol occurs more than once, or if the sign of a factor is unknown.
 */
export function solveInequality(
  { lesser, greater, isStrict }: Inequality,
  symbol: string,
  intervals: Intervals,
): Limit[] | undefined {
  const isolate = (expr: Expr, limit: Limit): Limit[] | undefined => {
    if (isBareSymbol(expr, symbol)) return [limit];
    const [operand, second] = expr.args.filter((arg) => usesSymbol(arg, symbol));
    if (expr.op !== 'apply' || !operand || second) return undefined;
    const solutions = limitsOfOperand(expr, operand, limit, intervals)?.map((inner) => isolate(operand, inner));
    return solutions?.every((limits) => limits !== undefined) ? solutions.flat() : undefined;
  };
  if (!usesSymbol(greater, symbol)) return isolate(lesser, { side: 'upper', value: greater, isStrict });
  return usesSymbol(lesser, symbol) ? undefined : isolate(greater, { side: 'lower', value: lesser, isStrict });
}

/** Narrows the intervals of some symbols to what the inequalities allow. */
export function narrowIntervals(
  inequalities: readonly Inequality[],
  symbols: readonly string[],
  start: Intervals,
): Intervals {
  const intervals = new Map(start);
  // Each round passes a limit along one link of a chain such as 0 < a <= b <= c.
  for (let round = 0; round <= symbols.length; round++)
    for (const symbol of symbols)
      for (const { side, value } of inequalities.flatMap(
        (inequality) => solveInequality(inequality, symbol, intervals) ?? [],
      )) {
        const [low, high] = intervals.get(symbol) ?? REALS;
        const [least, most] = intervalOf(value, intervals);
        intervals.set(symbol, side === 'lower' ? [Math.max(low, least), high] : [low, Math.min(high, most)]);
      }
  return intervals;
}

/** Returns the limit after a monotone step, whose direction is 1, -1, or 0 if it is unknown. */
function moved({ side, isStrict }: Limit, value: Expr, direction = 1): Limit[] | undefined {
  const opposite = side === 'lower' ? 'upper' : 'lower';
  return direction === 0 ? undefined : [{ side: direction > 0 ? side : opposite, value, isStrict }];
}

function limitsOfOperand(
  expr: ExprOf<'apply'>,
  operand: Expr,
  limit: Limit,
  intervals: Intervals,
): Limit[] | undefined {
  const { value } = limit;
  const isFirst = expr.args[0] === operand;
  const other = expr.args[isFirst ? 1 : 0];
  const arePositive = (...all: Expr[]): boolean => all.every((part) => signOf(part, intervals) > 0);
  switch (expr.primitive) {
    case 'add':
      return moved(limit, difference(value, other));
    case 'subtract':
      return isFirst ? moved(limit, sum(value, other)) : moved(limit, difference(other, value), -1);
    case 'negate':
      return moved(limit, negative(value), -1);
    case 'multiply':
      return moved(limit, quotient(value, other), signOf(other, intervals));
    case 'divide':
      if (isFirst) return moved(limit, product(value, other), signOf(other, intervals));
      return arePositive(operand, other, value) && !isLiteral(value, 0)
        ? moved(limit, quotient(other, value), -1)
        : undefined;
    case 'abs':
      return limitsOfMagnitude(operand, limit, intervals);
    case 'sqrt':
      return arePositive(operand, value) ? moved(limit, apply('power', [value, literal(2)])) : undefined;
    case 'log':
      return arePositive(operand) ? moved(limit, apply('exp', [value])) : undefined;
    case 'power':
      return isFirst && arePositive(value) ? limitsOfBase(operand, other, limit, intervals) : undefined;
    default:
      return undefined;
  }
}

function limitsOfMagnitude(operand: Expr, limit: Limit, intervals: Intervals): Limit[] | undefined {
  const mirrored = moved(limit, negative(limit.value), -1)!;
  const sign = signOf(operand, intervals);
  if (sign !== 0) return sign > 0 ? [limit] : mirrored;
  return limit.side === 'upper' ? [...mirrored, limit] : undefined;
}

function limitsOfBase(base: Expr, exponent: Expr, limit: Limit, intervals: Intervals): Limit[] | undefined {
  const { value } = limit;
  const power = constantValue(exponent);
  if (power === 2) return limitsOfMagnitude(base, { ...limit, value: apply('sqrt', [value]) }, intervals);
  if (!power || signOf(base, intervals) <= 0) return undefined;
  const root = power === -1 ? quotient(literal(1), value) : apply('power', [value, quotient(literal(1), exponent)]);
  return moved(limit, root, Math.sign(power));
}

function negative(a: Expr): Expr {
  if (isLiteral(a, 0)) return a;
  return isApply(a, 'negate') ? a.args[0] : apply('negate', [a]);
}

const sum = (a: Expr, b: Expr): Expr => (isLiteral(a, 0) ? b : apply('add', [a, b]));

function difference(a: Expr, b: Expr): Expr {
  if (isLiteral(b, 0)) return a;
  return isLiteral(a, 0) ? negative(b) : apply('subtract', [a, b]);
}

function product(a: Expr, b: Expr): Expr {
  if (isLiteral(a, 0)) return a;
  return isLiteral(a, 1) ? b : apply('multiply', [a, b]);
}

const quotient = (a: Expr, b: Expr): Expr => (isLiteral(a, 0) ? a : apply('divide', [a, b]));
