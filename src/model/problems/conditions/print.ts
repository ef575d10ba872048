/** Prints a condition as text and as LaTeX. */

import type { CheckedCondition } from '../../../language/check/condition.ts';
import { partsOfCondition } from '../../../language/check/condition.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { latexOf } from '../../../language/print/latex.ts';

export const conditionText = (condition: CheckedCondition): string =>
  partsOfCondition(condition)
    .map((expr) => formulaText(expr))
    .join(' when ');

export const conditionsLatex = (
  conditions: readonly CheckedCondition[],
  typeset: (formula: Expr) => string = latexOf,
): string =>
  conditions
    .map((condition) =>
      partsOfCondition(condition)
        .map((expr) => typeset(expr))
        .join(' \\text{ when } '),
    )
    .join(',\\; ');
