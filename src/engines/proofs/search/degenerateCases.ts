/** Chooses the `assuming` of a proof. */

import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import { isApply, isLiteral, references, subexpressions } from '../../../language/ir/traverse.ts';
import { isSymbol, type ProofStatement } from '../checker/statement.ts';
import { printerOf } from '../notation.ts';

/**
 * Returns the hypotheses that exclude degenerate cases: mu = L, and the value 0 of a constant that is a divisor or a
 * factor of a step size.
 */
export function degenerateCases(statement: ProofStatement): string[] {
  const { assumptions, definitions } = statement;
  const print = printerOf(statement);
  const steps = [
    ...statement.expressions.slice(1).filter((expr) => !statement.hypotheses.includes(expr)),
    ...definitions.values(),
  ];
  const isInStep = (symbol: string): boolean =>
    steps.some((step) => references(step).some(({ variable }) => variable.symbol === symbol));
  const divisors = statement.expressions
    .flatMap((expr) => subexpressions(expr))
    .flatMap((part) => (isApply(part, 'divide') ? part.args[1] : []));
  const mayBeZero = (symbol: string): boolean =>
    symbol === 'D' ||
    symbol === 'Delta' ||
    statement.bounds.has(symbol) ||
    assumptions.domain.some(
      (condition) => isApply(condition, '>=') && isSymbol(condition.args[0], symbol) && isLiteral(condition.args[1], 0),
    );
  const isFactor = (symbol: string, of: Expr): boolean =>
    (isSymbol(of, symbol) && mayBeZero(symbol)) ||
    (isApply(of, 'power') && isFactor(symbol, of.args[0])) ||
    (isApply(of, 'multiply', 'divide', 'sqrt') && of.args.some((arg) => isFactor(symbol, arg)));
  const upperLimits = [
    ...statement.hypotheses.flatMap((hypothesis) =>
      isApply(hypothesis, '<', '<=') && hypothesis.args[0].op === 'variable' ? hypothesis.args[1] : [],
    ),
    ...statement.sequences.flatMap(({ upper }) => upper?.value ?? []),
  ];
  const conditions = assumptions.exclusions.map(({ condition }) => condition);
  const chosen = conditions.filter((condition) => {
    if (!isApply(condition, '>')) return !isApply(condition, '<=');
    const { symbol } = (condition.args[0] as Reference).variable;
    const isError = ['relative-error', 'mixing'].some((fact) =>
      assumptions.constantsOf(fact)?.some((constant) => isSymbol(constant, symbol)),
    );
    return (
      isError ||
      (statement.bounds.has(symbol) && upperLimits.some((limit) => isFactor(symbol, limit))) ||
      divisors.some((divisor) => isFactor(symbol, divisor)) ||
      ((symbol === 'D' || symbol === 'Delta' || statement.bounds.has(symbol)) && isInStep(symbol))
    );
  });
  return [...new Set(chosen.map(print))];
}
