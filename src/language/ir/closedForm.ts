/** Recognizes closed formulas: those without a recurrence and without a matrix decomposition. */

import type { Expr, Variable } from './nodes.ts';
import { isMatrixFunction } from './primitives.ts';
import { constantIndex, isApply } from './traverse.ts';

function needsDecomposition(expr: Expr): boolean {
  if (expr.op === 'norm') return expr.norm === 'spectral' || expr.norm === 'nuclear';
  if (isApply(expr, 'matrixPower')) return (constantIndex(expr.args[1]) ?? -1) < 0;
  return expr.op === 'apply' && isMatrixFunction(expr.primitive) && !isApply(expr, 'tr', 'diag', 'sort');
}

/** Tests an expression about data, with all definitions and functions that it uses. */
export function isClosedForm(formula: Expr): boolean {
  const results = new Map<Variable, boolean>();
  const isClosedVariable = (variable: Variable): boolean => {
    const cached = results.get(variable);
    if (cached !== undefined) return cached;
    // A definition that is reached again before it is finished is a recurrence.
    results.set(variable, false);
    const { equations = [] } = variable;
    const result = equations.every(({ value }) => isClosed(value));
    results.set(variable, result);
    return result;
  };
  const isClosed = (expr: Expr): boolean => {
    if (needsDecomposition(expr) || !expr.args.every(isClosed)) return false;
    if (expr.op === 'call' || expr.op === 'derivative') return isClosed(expr.callee.body);
    return expr.op !== 'variable' || isClosedVariable(expr.variable);
  };
  return isClosed(formula);
}
