/** Checks a sequence of numbers in `where`: 'S0 = 0, S+ = S + eta^2', or from the end 'S_T = 0, S = S+ + eta^2'. */

import { COUNTER, HORIZON } from '../ir/build.ts';
import type { Expr, Variable } from '../ir/nodes.ts';
import { constantIndex, isVariable, offsetFrom, references, timeOf } from '../ir/traverse.ts';
import type { RuleNode, StatementNode } from '../syntax/ast.ts';
import { fail, replacing } from '../syntax/source.ts';
import { expectScalar } from './operators.ts';
import type { Scope } from './scope.ts';

export interface CheckedSequence {
  readonly isForward: boolean;
  /** The first value, or the last one of a backward sequence. */
  readonly boundary: Expr;
  /** The value at k + 1 in terms of those at k, or the other way round. */
  readonly rule: Expr;
}

/** @param prepare - Expands the definitions in an expression. */
export function checkSequence(
  of: Variable,
  { statements, span }: RuleNode,
  scope: Scope,
  prepare: (expr: Expr) => Expr,
): CheckedSequence {
  const { name } = of;
  const reject = (): never =>
    fail(
      span,
      'this is not a sequence',
      `Write '${name}0 = ..., ${name}+ = ...', or from the end '${name}_T = ..., ${name} = ...'.`,
    );
  const equation = (statement?: StatementNode): { time: Expr; value: Expr } => {
    const target = statement?.kind === 'assign' ? scope.check(statement.target) : reject();
    if (statement?.kind !== 'assign' || target.op !== 'variable' || target.variable !== of) return reject();
    return { time: timeOf(target)!, value: expectScalar(prepare(scope.check(statement.value))) };
  };
  const [boundary, rule] = statements.slice(0, 2).map(equation);
  const isForward = constantIndex(boundary.time) === 0;
  if (
    statements.length > 2 ||
    !(isForward || isVariable(boundary.time, HORIZON)) ||
    offsetFrom(rule.time, COUNTER) !== Number(isForward)
  )
    reject();
  const other = references(rule.value).find(
    (use) => use.variable.role === 'measure' && offsetFrom(timeOf(use)!, COUNTER) !== Number(!isForward),
  );
  if (other)
    fail(
      other.span,
      `a sequence can only use the ${isForward ? 'previous' : 'next'} values`,
      replacing(other.span, `${other.variable.name}${isForward ? '' : '+'}`),
    );
  return { isForward, boundary: boundary.value, rule: rule.value };
}
