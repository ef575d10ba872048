/**
 * Finds the lines of an update rule that are sorted with the hypotheses, so that they mean the same in both places.
 * Next to `x_{t+1} = x_t - eta*∇f(x_t)`, the line `eta = 1/sqrt(t)` has no index, and is the step size for a run of t
 * iterations.
 */

import { flattened, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import { allNodes, bareName, type StatementNode } from '../../../language/syntax/ast.ts';
import { headOf } from '../formulas/relations.ts';

/** Returns the lines that give a symbol without an index a formula in the counter and in constants. */
export function unindexedNumbersIn(method: readonly StatementNode[], counter: string): StatementNode[] {
  const targets = flattened(method).flatMap(targetNodes);
  const scripts = targets.flatMap((target) => scriptsOf(target)?.scripts ?? []).flatMap((script) => allNodes(script));
  if (!scripts.map(bareName).includes(counter)) return [];
  const variables = targets.map(headOf);
  return method.filter((line) => {
    if (line.kind !== 'assign' || !bareName(line.target)) return false;
    const nodes = allNodes(line.value);
    return (
      variables.filter((name) => name === bareName(line.target)).length === 1 &&
      nodes.map(bareName).includes(counter) &&
      nodes.every((node) => node.kind !== 'reduce' && !variables.includes(headOf(node) ?? ''))
    );
  });
}
