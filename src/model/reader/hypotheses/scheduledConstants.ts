/**
 * Refuses a hypothesis that makes the constant of an assumption depend on the iteration.
 *
 * With `|e_k| <= eps`, the hypothesis `eps = c/(k + 1)` means an error that falls. But a condition with k selects the
 * iterations of the claim. Read in that way, it would bound all earlier errors by the last one, and a false claim could
 * be proved. A sequence needs its index, and is written in the assumption (`noiseSequences.ts`).
 * A condition that is solved for the counter, such as `k >= sigma^2/eps`, has only the second meaning.
 */

import { ownValue } from '../../../common/records.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import { usesSymbol } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { conjuncts, mentions, offsetFrom, references } from '../../../language/ir/traverse.ts';
import { assumptions } from '../../library/assumptions.ts';
import { conditionAssumption, isCondition, requirement } from '../../problems/assumption.ts';
import { rejectSchedule } from '../assumptions/noiseSequences.ts';

/**
 * @param condition - A hypothesis that would restrict the claims.
 * @throws {@link FormulaError} if it may be a schedule for a constant.
 */
export function expectNoSchedule(condition: Expr, assumes: readonly string[]): void {
  const required = assumes.map(requirement);
  const isOfObjective = (property: string): boolean =>
    (isCondition(property) ? conditionAssumption(property) : ownValue(assumptions, property))?.axis === 'objective';
  for (const comparison of conjuncts(condition)) {
    const sides = comparison.args;
    if (!mentions(comparison, COUNTER) || sides.some((side) => offsetFrom(side, COUNTER) !== undefined)) continue;
    const isAlone = (symbol: string): boolean =>
      sides.some((side) => usesSymbol(side, symbol) && references(side).length === 1);
    // The objective is the same in all iterations, so `eta*mu*k >= 2` selects some of them. The noise may change.
    const isScheduled = required.some(({ property, symbols }) =>
      symbols.some((symbol) => (isOfObjective(property) ? isAlone(symbol) : usesSymbol(comparison, symbol))),
    );
    if (isScheduled) rejectSchedule(condition.span);
  }
}
