/** Derives a first-order bound on the rounding error of an expression, in units of the machine precision. */

import { apply, conditional, literal, magnitude, NOW, oracle, reference, SCALAR } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Variable } from '../../../language/ir/nodes.ts';
import { availableAfter } from '../../../language/ir/time.ts';
import {
  constantIndex,
  isApply,
  isLiteral,
  isQuery,
  isScalar,
  plus,
  substitute,
  timeOf,
} from '../../../language/ir/traverse.ts';

const ZERO = literal(0);

const size = (expr: Expr): Expr =>
  expr.op === 'literal' || expr.op === 'norm' || (isApply(expr, 'abs') && isScalar(expr)) ? expr : magnitude(expr);
const sum = (a: Expr, b: Expr): Expr => (isLiteral(a, 0) ? b : isLiteral(b, 0) ? a : apply('add', [a, b]));
const product = (a: Expr, b: Expr): Expr => (isLiteral(a, 0) || isLiteral(b, 0) ? ZERO : apply('multiply', [a, b]));
const ratio = (a: Expr, b: Expr): Expr => apply('divideOrZero', [a, b]);

/** Returns the rounding error of a quantity of an update rule, given its iterate. */
export function roundingError(expr: Expr, iterate: Variable): Expr {
  const indices = iterate.axes.map(() => ZERO);
  return roundingErrorFrom(expr, magnitude(reference(iterate, indices)));
}

/**
 * Each operation passes on the errors of its operands as its derivative says.
 *
 * @param start - The norm of the initial point. A vector that a method has moved was rounded while it was that large.
 */
export function roundingErrorFrom(expr: Expr, start: Expr): Expr {
  const error = (part: Expr): Expr => {
    const [a, b, c] = part.args;
    switch (part.op) {
      case 'literal':
        return ZERO;
      case 'variable':
        return isScalar(part) || constantIndex(timeOf(part) ?? NOW) === 0 ? size(part) : sum(size(part), start);
      case 'apply':
        return applied(part, error);
      case 'norm':
        return a.type.kind === 'vector' || part.norm === 'frobenius' ? error(a) : size(part);
      case 'if':
        return isScalar(a) ? conditional(a, error(b), error(c)) : size(part);
      case 'reduce':
        return reduced(part, error);
      case 'statistic':
        return { ...part, args: part.args.with(0, error(a)), type: SCALAR };
      case 'oracle':
        if (!isQuery(part, 'value') || part.of!.role !== 'objective') return size(part);
        return sum(
          size(part),
          product(
            size(oracle('gradient', [a], { of: part.of, indices: part.args.slice(1), type: a.type, span: part.span })),
            error(a),
          ),
        );
      default:
        return size(part);
    }
  };
  return error(expr);
}

function applied(expr: ExprOf<'apply'>, error: (part: Expr) => Expr): Expr {
  const [a, b] = expr.args;
  if (isApply(expr, 'add', 'subtract')) return sum(error(a), error(b));
  if (isApply(expr, 'negate')) return error(a);
  if (isApply(expr, 'inner') || (isApply(expr, 'multiply') && expr.args.some(isScalar)))
    return sum(product(error(a), size(b)), product(size(a), error(b)));
  if (isApply(expr, 'divide', 'divideOrZero') && isScalar(b))
    return ratio(sum(error(a), product(size(expr), error(b))), size(b));
  if (!isScalar(expr) || expr.args.some(({ type }) => type.kind === 'matrix')) return size(expr);
  if (isApply(expr, 'power'))
    return product(
      product(b, isLiteral(b, 2) ? size(a) : size(apply('power', [a, apply('subtract', [b, literal(1)])]))),
      error(a),
    );
  if (isApply(expr, 'sqrt'))
    return conditional(apply('>', [a, ZERO]), ratio(error(a), product(literal(2), expr)), ZERO);
  return isApply(expr, 'abs') ? error(a) : size(expr);
}

function reduced(expr: ExprOf<'reduce'>, error: (part: Expr) => Expr): Expr {
  const [first, last, body] = expr.args;
  if (expr.by.startsWith('arg') || expr.by === 'prod' || expr.by === 'all') return size(expr);
  if (expr.index.sort !== 'iteration')
    return { ...expr, by: expr.by === 'min' ? 'max' : expr.by, args: [first, last, error(body)], type: SCALAR };
  // The terms so far are taken to be about as large as the newest one.
  const lag = Math.max(0, availableAfter(substitute(body, expr.index, NOW)).offset);
  const newest = substitute(body, expr.index, plus(NOW, -lag));
  return isScalar(newest) ? sum(size(newest), error(newest)) : error(newest);
}
