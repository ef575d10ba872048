/** Finds the variables and parameters of an update rule that count or select something, and so must be integers. */

import { COUNTER, oracleIndices } from '../ir/build.ts';
import type { Expr, Statement } from '../ir/nodes.ts';
import {
  allStatements,
  expressionsOf,
  indicesOf,
  isApply,
  mentions,
  offsetFrom,
  subexpressions,
} from '../ir/traverse.ts';

/** Returns the operands of an operation that maps integers to an integer, or undefined for another node. */
export function integerOperands(expr: Expr): readonly Expr[] | undefined {
  if (expr.op === 'if') return expr.args.slice(1);
  return isApply(expr, 'add', 'subtract', 'multiply', 'negate', 'mod') ? expr.args : undefined;
}

/** Tests whether an expression is an integer for all values of its variables. */
export function isIntegerValued(expr: Expr): boolean {
  if (expr.op === 'literal') return Number.isInteger(Number(expr.digits));
  if (expr.op === 'variable') return expr.variable.isInteger === true;
  return integerOperands(expr)?.every(isIntegerValued) ?? false;
}

/** Returns the operands of a node that must be integers. */
function countingOperands(expr: Expr): readonly Expr[] {
  if (expr.op === 'variable') return indicesOf(expr);
  if (expr.op === 'oracle')
    return expr.query === 'partial' || expr.query === 'sample' ? expr.args.slice(1) : oracleIndices(expr);
  if (expr.op === 'reduce') return expr.args.slice(0, 2);
  if (expr.op === 'draw') return expr.args;
  if (isApply(expr, 'mod') && mentions(expr.args[0], COUNTER)) return [expr.args[1]];
  return isApply(expr, '=', '!=') && offsetFrom(expr.args[0], COUNTER) !== undefined ? [expr.args[1]] : [];
}

export function markIntegers(statements: readonly Statement[]): void {
  const all = allStatements(statements);
  const mark = (expr: Expr): void => {
    if (expr.op !== 'variable') {
      integerOperands(expr)?.forEach(mark);
      return;
    }
    const { variable } = expr;
    if (variable.isInteger || variable.role === 'state') return;
    variable.isInteger = true;
    for (const statement of all)
      if (statement.kind === 'assign' && statement.target.variable === variable) mark(statement.value);
  };
  for (const statement of all) {
    if (statement.kind === 'range' || statement.kind === 'repeat') expressionsOf(statement).forEach(mark);
    if (statement.kind === 'assign') {
      indicesOf(statement.target).forEach(mark);
      if (statement.value.op === 'draw' && statement.value.distribution === 'integers') mark(statement.target);
    }
    for (const part of expressionsOf(statement).flatMap((expr) => subexpressions(expr)))
      countingOperands(part).forEach(mark);
  }
}
