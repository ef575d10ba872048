/** Checks a scalar formula that belongs to no theorem, such as the default of a method's parameter. */

import { notScalar, symbolic } from '../ir/formula.ts';
import type { Expr } from '../ir/nodes.ts';
import { isScalarOperation } from '../ir/scalarOperations.ts';
import { subexpressions } from '../ir/traverse.ts';
import { parseExpression } from '../syntax/parser.ts';
import { rootScope } from './expression.ts';

const formulas = new Map<string, Expr>();

/**
 * Parses and checks a formula in which every name is a number.
 *
 * @param where - Names the formula in errors.
 * @throws {@link FormulaError} if the text is not a formula of numbers.
 * @example
 * freeSymbols(parseFormula('L*D^2/(4*k + 2)')); // ['L', 'D', 'k']
 */
export function parseFormula(text: string, where = 'formula'): Expr {
  const key = `${where}\n${text}`;
  let formula = formulas.get(key);
  if (!formula) {
    const scope = rootScope({ implicitValue: (name) => ({ variables: [symbolic(name).variable] }) });
    scope.hide('I');
    formula = scope.check(parseExpression({ text, where }));
    for (const part of subexpressions(formula)) if (!isScalarOperation(part)) notScalar(part);
    formulas.set(key, formula);
  }
  return formula;
}
