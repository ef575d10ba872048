/** Tests that the two runs in a proof of stability are those of the method. */

import type { Expr, UpdateRule } from '../../../language/ir/nodes.ts';
import { contains, expressionsOf, references, subexpressions } from '../../../language/ir/traverse.ts';
import { reject } from './field.ts';

const isOracle = ({ op }: Expr): boolean => op === 'oracle';
const statesOf = (expr: Expr) =>
  references(expr).flatMap(({ variable }) => (variable.role === 'state' ? variable : []));

/**
 * Both runs share their parameters, so no parameter or hypothesis may depend on a run or on the losses.
 *
 * @param rule - Begins with the second initial point, and ends with the two updates.
 */
export function expectSharedParameters(rule: UpdateRule, claim: Expr, allFormulas: readonly Expr[]): void {
  const updates = rule.statements.slice(-2).map(expressionsOf);
  const isOwnRun = updates.every((formulas) => {
    const calls = formulas
      .flatMap((formula) => subexpressions(formula))
      .filter((part) => isOracle(part) || part.op === 'draw');
    return calls.length === 1 && new Set(formulas.flatMap(statesOf)).size === 1;
  });
  const ofRuns = [claim, ...expressionsOf(rule.statements[0]), ...updates.flat()];
  const shared = [claim.args[1], ...allFormulas.filter((formula) => !ofRuns.includes(formula))];
  if (!isOwnRun || shared.some((formula) => contains(formula, isOracle) || statesOf(formula).length > 0))
    reject('two runs can be coupled only if the parameters and the bound do not depend on a run');
}
