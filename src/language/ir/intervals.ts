/** Estimates the range of a formula from those of its symbols. Rounding is ignored, so no proof may rely on it. */

import { maxOf, minOf } from '../../common/arrays.ts';
import { pow } from '../../numerics/pow.ts';
import { evaluate } from './formula.ts';
import type { Expr, ExprOf } from './nodes.ts';
import { isScalarOperation } from './scalarOperations.ts';
import { contains, isApply, isQuery } from './traverse.ts';

export type Interval = readonly [low: number, high: number];

/** The intervals of some symbols. That of a sequence contains all its terms. */
export type Intervals = ReadonlyMap<string, Interval>;

export const REALS: Interval = [-Infinity, Infinity];
export const NON_NEGATIVE: Interval = [0, Infinity];

/** Returns the value of a formula without symbols. */
export function constantValue(expr: Expr): number | undefined {
  const isOpen = (part: Expr): boolean =>
    part.op === 'variable' || part.op === 'placeholder' || !isScalarOperation(part);
  return contains(expr, isOpen) ? undefined : evaluate(expr, {});
}

/** @param known - Gives the intervals of some parts of the formula, which are then not examined. */
export function intervalOf(expr: Expr, intervals: Intervals, known?: (part: Expr) => Interval | undefined): Interval {
  const given = known?.(expr);
  if (given) return given;
  const value = constantValue(expr);
  if (value !== undefined) return [value, value];
  if (expr.op === 'variable') return intervals.get(expr.variable.symbol) ?? REALS;
  if (expr.op === 'norm' || isGap(expr)) return NON_NEGATIVE;
  if (expr.op === 'reduce' || expr.op === 'statistic')
    return signOf(expr.args.at(-1)!, intervals) > 0 ? NON_NEGATIVE : REALS;
  if (expr.op !== 'apply') return REALS;
  const result = applyToIntervals(
    expr,
    expr.args.map((arg) => intervalOf(arg, intervals, known)),
  );
  return result.some(Number.isNaN) ? REALS : result;
}

/** Returns 1 if a formula is never negative, -1 if it is never positive, and otherwise 0. */
export function signOf(expr: Expr, intervals: Intervals): number {
  const [low, high] = intervalOf(expr, intervals);
  if (low >= 0) return 1;
  return high <= 0 ? -1 : 0;
}

/** Tests for f(x) - f* and f(x) + h(x) - f*. */
function isGap(expr: Expr): boolean {
  const isValue = (part: Expr): boolean => isQuery(part, 'value') || (isApply(part, 'add') && part.args.every(isValue));
  return isApply(expr, 'subtract') && isValue(expr.args[0]) && isQuery(expr.args[1], 'minimum');
}

function applyToIntervals({ primitive }: ExprOf<'apply'>, args: readonly Interval[]): Interval {
  const [a, b] = args;
  switch (primitive) {
    case 'add':
      return [a[0] + b[0], a[1] + b[1]];
    case 'subtract':
      return [a[0] - b[1], a[1] - b[0]];
    case 'negate':
      return [-a[1], -a[0]];
    case 'multiply':
      return product(a, b);
    case 'divide':
      return product(a, reciprocal(b));
    case 'abs':
      return absolute(a);
    case 'power': {
      const isEven = b[0] === b[1] && b[0] % 2 === 0;
      return isEven || a[0] >= 0 ? hull(absolute(a), b, (x, y) => (x === 1 ? 1 : pow(x, y))) : REALS;
    }
    case 'sqrt':
    case 'log':
      return [Math[primitive](Math.max(0, a[0])), Math[primitive](a[1])];
    case 'exp':
    case 'floor':
    case 'ceil':
      return [Math[primitive](a[0]), Math[primitive](a[1])];
    case 'min':
    case 'max':
      return args.reduce((x, y) => hull(x, y, Math[primitive]));
    default:
      return REALS;
  }
}

/** The range of an operation that is monotone in each operand. */
function hull(a: Interval, b: Interval, operation: (x: number, y: number) => number): Interval {
  const corners = a.flatMap((x) => b.map((y) => operation(x, y)));
  return [minOf(corners), maxOf(corners)];
}

const product = (a: Interval, b: Interval): Interval => hull(a, b, (x, y) => (x === 0 || y === 0 ? 0 : x * y));

const absolute = ([low, high]: Interval): Interval => [Math.max(0, low, -high), Math.max(-low, high)];

function reciprocal([low, high]: Interval): Interval {
  if (low >= 0) return [1 / Math.abs(high), 1 / Math.abs(low)];
  return high <= 0 ? [-1 / Math.abs(high), 1 / low] : REALS;
}
