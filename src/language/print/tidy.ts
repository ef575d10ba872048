/** Simplifies the appearance of an expression after others were substituted into it. */

import { apply, COUNTER, literal, SCALAR } from '../ir/build.ts';
import type { Expr } from '../ir/nodes.ts';
import { constantIndex, isApply, isScalar, isVariable, plus, rewrite, splitOffset } from '../ir/traverse.ts';

const isInteger = (expr: Expr): boolean => expr.op === 'literal' && /^\d+$/.test(expr.digits);

/** Rewrites (a/b)/c as a/(b*c), a + (-b) as a - b, (a^2)^k as a^(2*k), and a mean over j < k as a sum divided by k. */
export const tidyForDisplay = (expr: Expr): Expr =>
  rewrite(expr, (part) => {
    const [a, b] = part.args;
    if (part.op === 'reduce' && part.by === 'mean' && constantIndex(a) === 0 && splitOffset(b).offset === -1)
      return apply('multiply', [apply('divide', [literal(1), plus(b, 1)], SCALAR), { ...part, by: 'sum' }]);
    if (isApply(part, 'add', 'subtract') && isApply(b, 'negate'))
      return { ...part, primitive: part.primitive === 'add' ? 'subtract' : 'add', args: [a, b.args[0]] };
    if (isApply(part, 'multiply', 'divide', 'divideOrZero') && isApply(a, 'negate'))
      return apply('negate', [{ ...part, args: [a.args[0], b] }]);
    if (isApply(part, 'divide', 'divideOrZero') && isScalar(b)) return asOneFraction(a, b);
    // This needs an integer exponent: the square root of a^2 is not a.
    if (isApply(part, 'power') && isVariable(b, COUNTER) && isApply(a, 'power') && isInteger(a.args[1]))
      return apply('power', [a.args[0], apply('multiply', [a.args[1], b])]);
    return undefined;
  });

interface Factors {
  readonly above: readonly Expr[];
  readonly below: readonly Expr[];
}

function factorsOf(expr: Expr): Factors {
  const isQuotient = isApply(expr, 'divide', 'divideOrZero') && isScalar(expr.args[1]);
  if (!isQuotient && !(isApply(expr, 'multiply') && expr.args.some(isScalar))) return { above: [expr], below: [] };
  const [a, b] = expr.args.map(factorsOf);
  return isQuotient
    ? { above: [...a.above, ...b.below], below: [...a.below, ...b.above] }
    : { above: [...a.above, ...b.above], below: [...a.below, ...b.below] };
}

function asOneFraction(numerator: Expr, denominator: Expr): Expr | undefined {
  const a = factorsOf(numerator);
  const b = factorsOf(denominator);
  if (a.below.length + b.below.length === 0) return undefined;
  return apply('divide', [productOf([...a.above, ...b.below]), productOf([...a.below, ...b.above])]);
}

/** Multiplies some factors, with the integers combined at the front. */
function productOf(factors: readonly Expr[]): Expr {
  const coefficient = factors.filter(isInteger).reduce((value, factor) => value * constantIndex(factor)!, 1);
  const others = factors.filter((factor) => !isInteger(factor));
  const all = coefficient === 1 && others.length > 0 ? others : [literal(coefficient), ...others];
  return all.reduce((a, b) => apply('multiply', [a, b]));
}
