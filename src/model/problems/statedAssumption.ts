/** States an assumption in the symbols of a theorem. */

import { COMPONENT, mapCondition } from '../../language/check/condition.ts';
import { objectiveNamed } from '../../language/check/oracleFunctions.ts';
import { reference } from '../../language/ir/build.ts';
import { symbolic } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { isQuery } from '../../language/ir/traverse.ts';
import type { Assumption, Requirement } from './assumption.ts';
import { conditionsLatex, conditionText } from './conditions/print.ts';
import { withTarget } from './conditions/targets.ts';

interface StatedAssumption {
  readonly definition: string;
  /** Its conditions, if it is defined by any. */
  readonly text?: string;
  readonly latex: string;
}

/**
 * Restates an assumption on the noise for a method that samples the gradient of each component. `E[g(x)] = ∇f(x)` would
 * say that all workers have the same data, and becomes `E[∇f_i(x; ξ)] = ∇f_i(x)`.
 */
export function forSampledComponents(assumption: Assumption): Assumption {
  if (assumption.axis !== 'noise' || !assumption.holds) return assumption;
  const ofComponent = (part: Expr): Expr | undefined =>
    isQuery(part, 'sample') && !part.of
      ? { ...part, of: objectiveNamed('f'), args: [part.args[0], reference(COMPONENT)], indexCount: 0 }
      : undefined;
  const holds = assumption.holds.map((condition) => ({
    ...condition,
    ...mapCondition(withTarget(condition, 'each'), ofComponent),
  }));
  return { ...assumption, holds };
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
