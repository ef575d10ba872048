import type { Formula } from '../../language/untyped/formula.js';
import { toLatex } from '../../language/untyped/latex.js';
import type { Meanings } from '../../language/untyped/meanings.js';
import { treeOf } from '../../language/untyped/scalarExpression.js';
import { conjunctsOf } from '../../language/untyped/tree.js';
import { hypothesisOf } from '../../simulation/hypotheses.js';
import { isInfinite } from '../../simulation/parameterRules.js';
import type { ParameterRule } from '../../simulation/theorem.js';

/** 'h \in (0, 1]', '\eta = h/L', 'n \in \{2, 4, 8\}' */
export function parameterLatex(name: string, tested: ParameterRule, letters: Meanings = {}): string {
  const letter = toLatex(name, letters);
  const rule = hypothesisOf(tested);
  switch (rule.kind) {
    case 'formula':
      return `${letter} = ${toLatex(rule.formula, letters)}`;
    case 'choice':
      return `${letter} \\in \\{${rule.values.join(', ')}\\}`;
    case 'range': {
      const [low, high] = [rule.low, rule.high].map((end) =>
        isInfinite(end) ? end.replace('inf', '\\infty') : toLatex(end, letters),
      );
      if (rule.whole && isInfinite(rule.high)) return `${letter} \\in \\{${low}, ${Number(low) + 1}, \\dots\\}`;
      const between = Number(high) === Number(low) + 1 ? ', ' : ', \\dots, ';
      if (rule.whole) return `${letter} \\in \\{${low}${between}${high}\\}`;
      return `${letter} \\in ${rule.open.low ? '(' : '['}${low},\\, ${high}${rule.open.high ? ')' : ']'}`;
    }
  }
}

/** Whether a condition only keeps rounding from spoiling a comparison, and is none of the theorem: 'rho^(2*k) >= 1e-12'. */
export const isOfRounding = (condition: Formula): boolean =>
  />=? 1e-\d+(\*[\w*^]+)?$/.test(condition) && !/\bor\b/.test(condition);

/** A condition taken apart at its outer 'and's, so that lines can break there. */
export function conditions(formula: Formula): Formula[] {
  return conjunctsOf(treeOf(formula)).map(({ from, to }) => formula.slice(from, to));
}
