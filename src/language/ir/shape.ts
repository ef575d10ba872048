/** Compares expressions that were checked separately, such as a user's quantity and a measure of the library. */

import type { Expr, Variable } from './nodes.ts';
import { coversAll } from './ranges.ts';
import { boundBy, isApply, isLiteral, isScalar, labelledKey } from './traverse.ts';

const shapes = new WeakMap<Expr, string>();

/**
 * Returns a string that is equal for two expressions that differ only in how sums and products are bracketed, in the
 * names of their bound variables, and in the identity of free variables with the same symbol.
 *
 * @example
 * shapeOf(parseFormula('a*(b*c)')) === shapeOf(parseFormula('a*b*c')); // true
 */
export function shapeOf(expr: Expr): string {
  let shape = shapes.get(expr);
  if (shape === undefined) shapes.set(expr, (shape = shapeIn(expr, [])));
  return shape;
}

export const hasSameShape = (a: Expr, b: Expr): boolean => a === b || shapeOf(a) === shapeOf(b);

/** In one dimension, a point and its only coordinate are interchangeable. */
const hasOneEntry = ({ type }: Expr): boolean => type.kind === 'vector' && isLiteral(type.size, 1);

function shapeIn(expr: Expr, bound: readonly Variable[]): string {
  const inner = boundBy(expr) ? [...bound, boundBy(expr)!] : bound;
  const of = (part: Expr): string => shapeIn(part, inner);
  const [a, b, c] = expr.args;
  if (isApply(expr, 'add', 'subtract')) return `(${terms(expr, of).join(' ')})`;
  if (isApply(expr, 'multiply', 'matmul')) return `(${factors(expr, of).join('*')})`;
  if (isApply(expr, 'divide', 'divideOrZero')) return `(${of(a)}/${of(b)})`;
  if (isApply(expr, 'square')) return `power(${of(a)},2)`;
  if (isApply(expr, 'abs') && isScalar(expr)) return `norm euclidean(${of(a)})`;
  if ((expr.op === 'entry' && hasOneEntry(a)) || (expr.op === 'list' && hasOneEntry(expr))) return of(a);
  if (expr.op === 'reduce' && coversAll(expr)) return `${expr.by}(${of(c)})`;
  const label = (variable: Variable): string =>
    bound.includes(variable) ? `$${bound.lastIndexOf(variable)}` : variable.symbol;
  const head = labelledKey({ ...expr, args: [] }, label);
  const isConstant = expr.args.length === 0 || (expr.op === 'variable' && expr.variable.role === 'schedule');
  return isConstant && (expr.args.length === 0 || a.op === 'variable') ? head : `${head}(${expr.args.map(of)})`;
}

function terms(expr: Expr, of: (part: Expr) => string): string[] {
  const [a, b] = expr.args;
  if (isApply(expr, 'add')) return [...terms(a, of), ...terms(b, of)];
  return isApply(expr, 'subtract') ? [...terms(a, of), `-${of(b)}`] : [`+${of(expr)}`];
}

const factors = (expr: Expr, of: (part: Expr) => string): string[] =>
  isApply(expr, 'multiply', 'matmul') ? expr.args.flatMap((arg) => factors(arg, of)) : [of(expr)];
