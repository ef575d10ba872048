/** Removes what a person would not write from the instance of an inequality: `a - -L*(x - (x - u))` is `a + L*u`. */

import { apply, literal } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';

const isZero = (part: Expr): boolean => IR.isLiteral(part, 0);

/** Returns the opposite of a formula that has a minus sign in front, or in one of its factors. */
function opposite(expr: Expr): Expr | undefined {
  if (IR.isApply(expr, 'negate')) return expr.args[0];
  for (const [i, factor] of IR.isApply(expr, 'multiply', 'divide') ? expr.args.entries() : []) {
    const positive = opposite(factor);
    if (positive) return tidy({ ...expr, args: expr.args.with(i, positive) });
  }
  return undefined;
}

function tidySum(expr: Expr, isAdded: boolean): Expr {
  const [first, second] = expr.args;
  if (isZero(second)) return first;
  if (isAdded && isZero(first)) return second;
  const positive = opposite(second);
  if (positive) return tidy(apply(isAdded ? 'subtract' : 'add', [first, positive], expr.type));
  if (isAdded)
    return first.op === 'variable' && IR.isSame(first, second) ? apply('multiply', [literal(2), first]) : expr;
  // The point that another one is measured from cancels.
  const offset = (point: Expr, origin: Expr): Expr | undefined => {
    if (IR.isScalar(point) || !IR.isApply(point, 'add', 'subtract') || !IR.isSame(point.args[0], origin))
      return undefined;
    return point.primitive === 'add' ? point.args[1] : apply('negate', [point.args[1]]);
  };
  const back = offset(second, first);
  return offset(first, second) ?? (back ? (opposite(back) ?? apply('negate', [back])) : expr);
}

/** Simplifies the outermost operation of a formula whose operands are simplified. */
export function tidy(expr: Expr): Expr {
  const [first, second] = expr.args;
  const isEmptySum = expr.op === 'reduce' && expr.by === 'sum' && IR.constantIndex(second)! < IR.constantIndex(first)!;
  if (isEmptySum || (IR.isApply(expr, 'multiply') && expr.args.some(isZero))) return literal(0);
  if (IR.isApply(expr, 'divide') && isZero(first)) return first;
  if (IR.isApply(expr, 'add', 'subtract')) return tidySum(expr, expr.primitive === 'add');
  if (expr.op === 'norm') return { ...expr, args: expr.args.with(0, opposite(first) ?? first) };
  if (!IR.isApply(expr, 'multiply')) return expr;
  if (IR.isLiteral(first, 1) && IR.isScalar(first)) return second;
  if (IR.isApply(second, 'negate')) return apply('negate', [tidy({ ...expr, args: [first, second.args[0]] })]);
  const isTwice = (product: Expr): boolean => IR.isApply(product, 'multiply') && IR.isLiteral(product.args[0], 2);
  return isTwice(expr) && isTwice(second) ? { ...expr, args: [literal(4), second.args[1]] } : expr;
}
