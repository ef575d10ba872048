/**
 * Decides which numbers are positive by default: those that the hypotheses only limit from above, as in `eta*L <= 1`,
 * or use as a divisor, or do not mention. `a^2 <= 1` limits a on both sides.
 * docs/reference/notation.md states the rule for users.
 */

import { maxOf } from '../../../common/arrays.ts';
import { asInequality, type Inequality, isUseOf, usesSymbol } from '../../../language/ir/inequalities.ts';
import { constantValue, type Intervals, intervalOf, NON_NEGATIVE, signOf } from '../../../language/ir/intervals.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { narrowIntervals } from '../../../language/ir/solveInequality.ts';
import { isApply, isLiteral } from '../../../language/ir/traverse.ts';

/**
 * @param candidates - The symbols that the text does not declare to be any real number.
 * @param others - The other symbols that the conditions may restrict.
 * @param intervals - The ranges of all remaining symbols.
 */
export function positiveByDefault(
  candidates: readonly string[],
  others: readonly string[],
  conditions: readonly Expr[],
  intervals: Intervals,
): string[] {
  const inequalities = conditions.flatMap((condition) => asInequality(condition) ?? []);
  const assumed = new Map([...intervals, ...candidates.map((symbol) => [symbol, NON_NEGATIVE] as const)]);
  const narrowed = narrowIntervals(inequalities, others, intervals);
  const signs = new Map([...narrowed, ...assumed]);
  const signedBy = (some: readonly Expr[]): string[] =>
    candidates.filter((symbol) => some.some((condition) => !leavesSignOpen(condition, symbol, signs)));
  // Conditions on a single symbol come first. After `c < 0`, the condition `c*a <= 1` limits a from below, and not from
  // above.
  const isOfOneSymbol = (condition: Expr): boolean =>
    candidates.filter((symbol) => usesSymbol(condition, symbol)).length === 1;
  const signed = [conditions.filter(isOfOneSymbol), conditions].map(signedBy).find(({ length }) => length > 0);
  if (!signed) return [...candidates];
  const positive = candidates.filter((symbol) => !signed.includes(symbol));
  return positiveByDefault(positive, [...others, ...signed], conditions, intervals);
}

function leavesSignOpen(condition: Expr, symbol: string, signs: Intervals): boolean {
  if (!usesSymbol(condition, symbol)) return true;
  if (isApply(condition, '=')) return isOnlySquared(condition, symbol);
  const inequality = asInequality(condition);
  if (!inequality) return false;
  const { lesser, greater } = inequality;
  const comparesTerms = [lesser, greater].every((side) => isUseOf(side, symbol));
  if (comparesTerms) return true;
  return (
    !isImpossible(inequality, symbol, signs) &&
    !(isOnlySquared(condition, symbol) && growsWith(inequality, symbol)) &&
    isLimitedAbove(lesser, 1, symbol, signs) &&
    isLimitedAbove(greater, -1, symbol, signs)
  );
}

/** Tests for `c < 0` and `a + 1 <= 1`, which no positive number satisfies. */
function isImpossible({ lesser, greater }: Inequality, symbol: string, signs: Intervals): boolean {
  const terms = (side: Expr, extremum: 'max' | 'min'): readonly Expr[] =>
    isApply(side, extremum) && usesSymbol(side, symbol) ? side.args.filter((arg) => usesSymbol(arg, symbol)) : [side];
  return terms(lesser, 'max').some((low) =>
    terms(greater, 'min').some((high) => intervalOf(low, signs)[0] >= intervalOf(high, signs)[1]),
  );
}

/** Tests for `a^2 <= 1`, as opposed to `T >= 1/a^2`. */
const growsWith = ({ lesser, greater }: Inequality, symbol: string): boolean =>
  degreeIn(lesser, symbol) > 0 || degreeIn(greater, symbol) > 0;

/** Returns the highest power of a symbol in a formula. A root or a logarithm keeps the degree of its argument. */
function degreeIn(expr: Expr, symbol: string): number {
  if (isUseOf(expr, symbol)) return 1;
  const degrees = expr.args.map((arg) => degreeIn(arg, symbol));
  const [a, b] = degrees;
  if (isApply(expr, 'multiply')) return a + b;
  if (isApply(expr, 'divide')) return a - b;
  if (isApply(expr, 'power')) return a * (constantValue(expr.args[1]) ?? 1);
  return Math.max(0, maxOf(degrees));
}

/**
 * Tests whether a symbol occurs only as its square. An inequality such as `a^2 <= 1` then limits -a like a, while the
 * equation `T = 4/eps^2` means the positive root.
 */
export function isOnlySquared(expr: Expr, symbol: string): boolean {
  if (isApply(expr, 'power') && isUseOf(expr.args[0], symbol) && isLiteral(expr.args[1], 2)) return true;
  return !isUseOf(expr, symbol) && expr.args.every((arg) => isOnlySquared(arg, symbol));
}

/** Tests whether an expression has a symbol only as a factor. */
function isMonomial(expr: Expr, symbol: string): boolean {
  if (isUseOf(expr, symbol) || !usesSymbol(expr, symbol)) return true;
  if (isApply(expr, 'power') && usesSymbol(expr.args[1], symbol)) return false;
  return isApply(expr, 'multiply', 'divide', 'sqrt', 'power') && expr.args.every((arg) => isMonomial(arg, symbol));
}

/** @param direction - 1 if the inequality limits the expression from above, and -1 if from below. */
function isLimitedAbove(expr: Expr, direction: number, symbol: string, signs: Intervals): boolean {
  if (!usesSymbol(expr, symbol)) return true;
  if (expr.op !== 'apply') return isUseOf(expr, symbol) && direction > 0;
  const [a, b] = expr.args;
  const follow = (operand: Expr, factor = 1): boolean => isLimitedAbove(operand, direction * factor, symbol, signs);
  const sign = (factor: Expr): number => signOf(factor, signs) || 1;
  switch (expr.primitive) {
    case 'add':
    case 'min':
    case 'max':
    case 'sqrt':
    case 'floor':
    case 'ceil':
      return expr.args.every((arg) => follow(arg));
    case 'subtract':
      return follow(a) && follow(b, -1);
    case 'negate':
      return follow(a, -1);
    case 'multiply':
      return follow(a, sign(b)) && follow(b, sign(a));
    case 'divide':
      return follow(a, sign(b)) && (isMonomial(b, symbol) || follow(b, -sign(a)));
    case 'log':
      return isMonomial(a, symbol) || follow(a);
    case 'power':
      if (usesSymbol(b, symbol) || signOf(a, signs) <= 0) return false;
      return (constantValue(b) ?? 1) < 0 ? isMonomial(a, symbol) : follow(a);
    default:
      return false;
  }
}
