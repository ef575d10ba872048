/** States an assumption in the symbols of a theorem. */

import { mapCondition } from '../../language/check/condition.ts';
import { symbolic } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { Assumption, Requirement } from './assumption.ts';
import { conditionsLatex, conditionText } from './conditions/print.ts';
import { withTarget } from './conditions/targets.ts';

interface StatedAssumption {
  readonly definition: string;
  /** Its conditions, if it is defined by any. */
  readonly text?: string;
  readonly latex: string;
}

/** Returns `|∇f_i(x) - ∇f_i(y)| <= M*|x - y|` for `smooth(M)@each`. */
export function statedAssumption(
  { definition, latex, holds, constants = [] }: Assumption,
  { symbols, target }: Requirement,
  typeset?: (formula: Expr) => string,
): StatedAssumption {
  if (!holds) return { definition, latex };
  const renamed = (part: Expr): Expr | undefined => {
    if (part.op !== 'variable' || part.variable.role !== 'parameter') return undefined;
    const symbol = symbols[constants.findIndex((constant) => constant.symbol === part.variable.name)];
    return symbol === undefined ? undefined : symbolic(symbol);
  };
  const conditions = holds.map((condition) => withTarget(mapCondition(condition, renamed), target));
  return { definition, text: conditions.map(conditionText).join(', '), latex: conditionsLatex(conditions, typeset) };
}
