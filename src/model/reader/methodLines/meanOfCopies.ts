/** Gives a method that only updates the copies x_i their mean as its iterate, as the reader of systems does. */

import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { flattened, nodesOfStatement, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import { bareName, type StatementNode } from '../../../language/syntax/ast.ts';
import { headOf } from '../formulas/relations.ts';

/** Returns the line `x+ = mean_i x_i+`, or undefined if the method has an iterate or the x_i may be coordinates. */
export function meanOfCopies(
  statements: readonly StatementNode[],
  iterate = DEFAULT_NOTATION.iterate,
): string | undefined {
  const lines = flattened(statements);
  const targets = lines.flatMap(targetNodes);
  const updates = targets.filter((target) => target.kind === 'name').filter(({ mark }) => mark === '+');
  if (updates.some(({ subscripts }) => subscripts.length !== 1)) return undefined;
  const copy = updates.length === 1 ? updates[0] : updates.find(({ name }) => name === iterate);
  const index = bareName(copy?.subscripts[0]);
  if (!copy || !index || index === DEFAULT_NOTATION.counter) return undefined;
  const isChosen = lines.some((line) => line.kind !== 'range' && targetNodes(line).map(headOf).includes(index));
  const isUsedWhole = lines.flatMap(nodesOfStatement).map(bareName).includes(copy.name);
  const hasOtherIterate =
    targets.some((target) => scriptsOf(target)?.scripts.some(({ kind }) => kind === 'binary')) ||
    (copy.name !== iterate && targets.map(headOf).includes(iterate));
  return isChosen || isUsedWhole || hasOtherIterate
    ? undefined
    : `${copy.name}+ = mean_${index} ${copy.name}_${index}+`;
}
