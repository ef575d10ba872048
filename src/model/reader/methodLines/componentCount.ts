/** Infers the number of components of a finite sum, for update rules and for systems. */

import { proximalFactors } from '../../../language/check/calls.ts';
import { reference, variable } from '../../../language/ir/build.ts';
import { allNodes, bareName, type Node } from '../../../language/syntax/ast.ts';
import { adding, fail, type Span } from '../../../language/syntax/source.ts';
import type { Property } from '../assumptions/assumptions.ts';

/** Returns the i of each `f_i(x)`, `∇f_i(x)` and `prox(f_i, x)`. */
export function componentIndices(nodes: readonly Node[], objectives: readonly string[]): Node[] {
  return nodes
    .flatMap((node) => ('callee' in node ? [node.callee, ...proximalFunctions(node)] : []))
    .flatMap((node) => (node.kind === 'name' && objectives.includes(node.name) ? node.subscripts : []));
}

const proximalFunctions = (node: Node): Node[] =>
  node.kind === 'call' ? proximalFactors(node).map(({ operand }) => operand) : [];

/** Returns the symbols that end a sum over components. */
export function limitsOfSums(nodes: readonly Node[], objectives: readonly string[]): string[] {
  return nodes.flatMap((node) => {
    if (node.kind !== 'reduce') return [];
    const indices = componentIndices(allNodes(node.body), objectives).map(bareName);
    return indices.includes(node.binder.variable.name) ? (bareName(node.binder.upper?.value) ?? []) : [];
  });
}

/**
 * Returns the number of components, if no assumption states it.
 *
 * @param limits - The symbols that end a range of components.
 * @throws {@link FormulaError} if they differ.
 */
export function inferCount(limits: readonly string[], span: Span): string | undefined {
  const [count, another] = new Set(limits);
  if (another)
    fail(
      span,
      `it is not clear whether there are ${count} or ${another} components`,
      'The assumption finite-sum gives their number.',
      ...[count, another].map((name) => adding('assumes', `finite-sum(${name})`)),
    );
  return count;
}

/** Returns the assumption that an inferred number of components stands for. */
export const impliedSum = (count: string): Property => ({
  name: 'finite-sum',
  constants: [reference(variable(count, 'parameter'))],
  default: 'components',
});
