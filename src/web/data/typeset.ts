/** Typesets the ranges of parameters, and sorts the conditions of a claim. */

import { numeralValue } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { isApply } from '../../language/ir/traverse.js';
import { latexOf } from '../../language/print/latex.js';
import type { ParameterRule } from '../../model/definitions/theorem.js';
import { hypothesisOf } from '../../model/simulation/hypotheses.js';

/**
 * Returns 'h \\in (0, 1]', '\\eta = h/L' or 'n \\in \\{2, 4, 8\\}'.
 *
 * @param symbol - The parameter, in LaTeX.
 */
export function parameterLatex(
  symbol: string,
  tested: ParameterRule,
  typeset: (formula: Expr) => string = latexOf,
): string {
  const rule = hypothesisOf(tested);
  switch (rule.kind) {
    case 'formula':
      return `${symbol} = ${typeset(rule.formula)}`;
    case 'choice':
      return `${symbol} \\in \\{${rule.values.join(', ')}\\}`;
    case 'range': {
      const [low, high] = [rule.low, rule.high].map((end) => typeset(end));
      if (!rule.isInteger)
        return `${symbol} \\in ${rule.open.low ? '(' : '['}${low},\\, ${high}${rule.open.high ? ')' : ']'}`;
      const [first, last] = [rule.low, rule.high].map(numeralValue);
      const rest = last === Infinity ? `${first + 1}, \\dots` : last === first + 1 ? high : `\\dots, ${high}`;
      return `${symbol} \\in \\{${low}, ${rest}\\}`;
    }
  }
}

/** Tests whether a condition only excludes values that rounding would spoil, as `rho^(2*k) >= 1e-12*D` does. */
export function isOfRounding(condition: Expr): boolean {
  if (!isApply(condition, '>', '>=')) return false;
  let [, threshold] = condition.args;
  while (isApply(threshold, 'multiply')) [threshold] = threshold.args;
  return threshold.op === 'literal' && threshold.digits.startsWith('1e-');
}
