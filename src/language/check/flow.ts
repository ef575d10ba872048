/** Checks theorems about a flow such as `x' = -∇f(x)`, in which `V'` is the derivative of V along the flow. */

import { apply, literal, oracle, SCALAR } from '../ir/build.ts';
import type { Expr, Variable } from '../ir/nodes.ts';
import { contains, isApply, isLiteral, isQuery, squaredNormOf } from '../ir/traverse.ts';
import { bareName, type Node, type StatementNode } from '../syntax/ast.ts';
import { fail, spanText } from '../syntax/source.ts';

/**
 * Returns the right side of each line `x' = ...` by the name of its variable, or undefined if the lines are not a flow.
 */
export function flowOf(statements: readonly StatementNode[]): Map<string, Node> | undefined {
  const nameOf = (statement: StatementNode): string | undefined =>
    statement.kind === 'assign' && statement.target.kind === 'prime' ? bareName(statement.target.operand) : undefined;
  if (!statements.some(nameOf)) return undefined;
  const hint = "Write x' = -∇f(x).";
  const rates = statements.map(
    (statement) =>
      [
        nameOf(statement) ?? fail(statement.span, 'every line of a flow must give a derivative', hint),
        (statement as { value: Node }).value,
      ] as const,
  );
  if (!rates.some(([name]) => name === 'x')) fail(statements[0].span, 'no line gives the derivative of x', hint);
  return new Map(rates);
}

const ZERO = literal(0);
const isZero = (expr: Expr): boolean => isLiteral(expr, 0);
const add = (a: Expr, b: Expr): Expr => (isZero(b) ? a : isZero(a) ? b : apply('add', [a, b]));
const subtract = (a: Expr, b: Expr): Expr =>
  isZero(b) ? a : isZero(a) ? apply('negate', [b]) : apply('subtract', [a, b]);
const times = (a: Expr, b: Expr): Expr =>
  isZero(a) || isZero(b) ? ZERO : isLiteral(a, 1) ? b : isLiteral(b, 1) ? a : apply('multiply', [a, b]);
const inner = (a: Expr, b: Expr): Expr => (isZero(a) || isZero(b) ? ZERO : apply('inner', [a, b], SCALAR));

/**
 * Differentiates an expression with respect to time. The caller must have replaced the names that the theorem defines,
 * such as V, by their formulas.
 *
 * @param rateOf - Returns the derivative of a variable, or undefined if the variable is constant.
 * @throws {@link FormulaError} if the derivative needs more than gradients.
 */
export function timeDerivative(expr: Expr, rateOf: (of: Variable, use: Expr) => Expr | undefined): Expr {
  const of = (part: Expr): Expr => timeDerivative(part, rateOf);
  if (!contains(expr, (part) => part.op === 'variable' && rateOf(part.variable, part) !== undefined)) return ZERO;
  if (expr.op === 'variable') return rateOf(expr.variable, expr)!;
  const [a, b] = expr.args;
  const squared = squaredNormOf(expr);
  if (squared) return times(literal(2), inner(squared, of(squared)));
  if (isApply(expr, 'add')) return add(of(a), of(b));
  if (isApply(expr, 'subtract')) return subtract(of(a), of(b));
  if (isApply(expr, 'negate')) return apply('negate', [of(a)]);
  if (isApply(expr, 'multiply')) return add(times(of(a), b), times(a, of(b)));
  if (isApply(expr, 'inner')) return add(inner(of(a), b), inner(a, of(b)));
  if (isApply(expr, 'divide')) {
    const quotient = (numerator: Expr, divisor: Expr): Expr =>
      isZero(numerator) ? ZERO : apply('divide', [numerator, divisor]);
    return subtract(quotient(of(a), b), quotient(times(a, of(b)), apply('power', [b, literal(2)])));
  }
  if (isApply(expr, 'power') && b.op === 'literal')
    return times(times(b, apply('power', [a, literal(Number(b.digits) - 1)])), of(a));
  if (isQuery(expr, 'value'))
    return inner(
      oracle('gradient', [a], { of: expr.of, indices: expr.args.slice(1), type: a.type, span: expr.span }),
      of(a),
    );
  return fail(
    expr.span,
    `the derivative of "${spanText(expr.span)}" along the flow is not known from gradients`,
    'Use sums and products of function values, squared norms and inner products.',
  );
}
