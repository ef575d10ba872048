/**
 * Leaves out the lines `t ← 0` and `t ← t + 1` of a printed algorithm, if they only say how the counter counts anyway:
 *
 *     t ← t + 1; θ_t ← θ_{t-1} - ...          the first iteration has t = 1
 *     θ_{t+1} ← θ_t - ...; t ← t + 1          the first iteration has t = 0
 *
 * In any other order, the line would shift the index of a step size, so it stays, and is refused.
 */

import { offsetOf, scriptsOf, targetNodes } from '../../../../language/check/targets.ts';
import { bareName, type StatementNode } from '../../../../language/syntax/ast.ts';
import type { Item } from '../../../../language/syntax/statements.ts';
import { linesIn, withTree } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

/** Tests for `k = symbol + offset`. */
function setsCounter(line: Item, symbol: string | undefined, offset: number): boolean {
  const value = line.kind === 'assign' && bareName(line.target) === 'k' ? offsetOf(line.value) : undefined;
  return value !== undefined && value.symbol === symbol && value.offset === offset;
}

const isIncrement = (line: Item): boolean => setsCounter(line, 'k', 1);

/** Returns 1 for a line that computes x_{k+1}, and 0 for one that computes x_k. */
const offsetsIn = (line: StatementNode): number[] =>
  targetNodes(line)
    .flatMap((target) => scriptsOf(target)?.scripts ?? [])
    .flatMap((index) => (offsetOf(index)?.symbol === 'k' ? offsetOf(index)!.offset : []));

const SETTING = { assumes: ['convex'], claim: 'f(w_t) <= f(w_0)' };

export const counterLines: Rewrite = {
  example: [
    { ...SETTING, method: 't = 0; t = t + 1; w_t = w_{t-1} - ∇f(w_{t-1})/(L*t)' },
    { ...SETTING, method: 'w_t = w_{t-1} - ∇f(w_{t-1})/(L*t)' },
  ],
  plan(entries) {
    const steps = linesIn(entries, 'method').filter((line) => isIncrement(line) || offsetsIn(line).length > 0);
    const looksAhead = steps.flatMap(offsetsIn).includes(1);
    if (steps.length < 2 || steps.filter(isIncrement).length !== 1 || !isIncrement(steps.at(looksAhead ? -1 : 0)!))
      return undefined;
    const isKept = (line: Item): boolean => !isIncrement(line) && !setsCounter(line, undefined, 0);
    return (entry) =>
      entry.field === 'method' && !entry.tree.every(isKept) ? withTree(entry, entry.tree.filter(isKept)) : entry;
  },
};
