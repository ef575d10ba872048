/** Typesets the ranges of parameters, and recognizes the conditions of a claim that only guard against rounding. */

import { numeralValue } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { isApply } from '../../language/ir/traverse.js';
import { latexOf } from '../../language/print/latex.js';
import type { ParameterRule } from '../../model/definitions/theorem.js';
import { hypothesisOf } from '../../model/simulation/hypotheses.js';

type Range = Extract<ParameterRule, { kind: 'range' }>;
type Typeset = (formula: Expr) => string;

/**
 * Returns 'h \\in (0, 1]', '\\eta = h/L' or 'n \\in \\{2, 4, 8\\}'.
 *
 * @param symbol - The parameter, in LaTeX.
 * @param tested - Its rule. If tests draw from a narrower range than is claimed, the claimed one is shown.
 */
export function parameterLatex(symbol: string, tested: ParameterRule, typeset: Typeset = latexOf): string {
  const rule = hypothesisOf(tested);
  switch (rule.kind) {
    case 'formula':
      return `${symbol} = ${typeset(rule.formula)}`;
    case 'choice':
      return `${symbol} \\in \\{${rule.values.join(', ')}\\}`;
    case 'range':
      return `${symbol} \\in ${rule.isInteger ? integersLatex(rule, typeset) : intervalLatex(rule, typeset)}`;
  }
}

function intervalLatex({ low, high, open }: Range, typeset: Typeset): string {
  const opening = open.low ? '(' : '[';
  const closing = open.high ? ')' : ']';
  return `${opening}${typeset(low)},\\, ${typeset(high)}${closing}`;
}

/** Lists the integers of a range as {1, 2, ...}, {1, 2} or {1, ..., n}. */
function integersLatex({ low, high }: Range, typeset: Typeset): string {
  const second = numeralValue(low) + 1;
  const last = numeralValue(high);
  if (last === Infinity) return `\\{${typeset(low)}, ${second}, \\dots\\}`;
  if (last === second) return `\\{${typeset(low)}, ${typeset(high)}\\}`;
  return `\\{${typeset(low)}, \\dots, ${typeset(high)}\\}`;
}

/** About the square root of the machine epsilon. A larger threshold is shown as a part of the statement. */
const ROUNDING_LEVEL = 1e-8;

/** Tests whether a condition only excludes values that rounding would spoil, as `rho^(2*k) >= 1e-12*D` does. */
export function isRoundingGuard(condition: Expr): boolean {
  if (!isApply(condition, '>', '>=')) return false;
  const coefficient = numeralValue(firstFactor(condition.args[1]));
  return coefficient > 0 && coefficient <= ROUNDING_LEVEL;
}

function firstFactor(product: Expr): Expr {
  return isApply(product, 'multiply') ? firstFactor(product.args[0]) : product;
}
