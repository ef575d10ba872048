/** Finds the lines of an update rule that only define an output, such as the average `xbar_T = 1/T*sum_{k=1}^T x_k`. */

import { flattened, nodesOfStatement, offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { allNodes, type Node, type StatementNode } from '../../../language/syntax/ast.ts';
import { namesIn, pointsOfOracles } from '../formulas/nodes.ts';
import { headOf } from '../formulas/relations.ts';
import { isStep } from './initialParameters.ts';

type Assignment = Extract<StatementNode, { kind: 'assign' }>;

/** Returns the lines that average a variable over the iterations, and whose result no line uses. */
export function averagesIn(method: readonly StatementNode[]): Assignment[] {
  const assignments = method.filter((line) => line.kind === 'assign');
  const names = namesIn(flattened(method).flatMap(nodesOfStatement));
  const sequences = assignments.filter(isStep).map(({ target }) => headOf(target));
  const isOverIterations = (node: Node): boolean =>
    node.kind === 'reduce' &&
    (node.operator === 'sum' || node.operator === 'mean') &&
    allNodes(node.body).some((part) => {
      const { head, scripts = [] } = scriptsOf(part) ?? {};
      const isSelected = scripts.length === 1 && offsetOf(scripts[0])?.symbol === node.binder.variable.name;
      return isSelected && sequences.includes(head?.name);
    });
  return assignments.filter(({ target, value }) => {
    const isOutput = names.filter(({ name }) => name === headOf(target)).length === 1;
    const nodes = allNodes(value);
    return (
      isOutput && !scriptsOf(target)?.head.mark && pointsOfOracles(nodes).length === 0 && nodes.some(isOverIterations)
    );
  });
}
