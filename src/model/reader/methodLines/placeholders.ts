/** Turns each `?` in the lines of a method into a parameter, whose best value `ask` then finds. */

import { flattened, nodesOfStatement } from '../../../language/check/targets.ts';
import { type Node, nameNode, replaceNodes, type StatementNode } from '../../../language/syntax/ast.ts';
import { plainCharacter } from '../../../language/syntax/pasted.ts';
import { fail, spanText } from '../../../language/syntax/source.ts';
import type { Rules } from '../fields/theoremSpec.ts';

/** The names for a step size, and for any other parameter. */
const STEP_SIZES = ['eta', 'alpha', 'gamma', 'tau'];
const OTHERS = ['beta', 'theta', 'lambda', 'omega'];

const isGradient = (node: Node | undefined): boolean =>
  node?.kind === 'derivative' ||
  (node?.kind === 'call' ? node.callee.name : node?.kind === 'name' && node.name) === 'g';

/** Turns `x+ = x - ?_k*∇f(x)` into `x+ = x - eta*∇f(x)`, and adds the parameter eta: '?_k'. */
export function namePlaceholders(
  statements: readonly StatementNode[],
  parameters: Rules = {},
): { readonly statements: readonly StatementNode[]; readonly parameters: Rules } {
  const nodes = flattened(statements).flatMap(nodesOfStatement);
  const placeholders = new Set(nodes.filter(({ kind }) => kind === 'placeholder'));
  if (placeholders.size === 0) return { statements, parameters };
  const usedNames = new Set([
    ...Object.keys(parameters),
    ...nodes.flatMap((node) => (node.kind === 'name' ? node.name : 'callee' in node ? node.callee.name : [])),
  ]);
  const stepSizes = nodes.flatMap((node) =>
    node.kind === 'product' ? node.factors.filter((_, i) => isGradient(node.factors[i + 1]?.operand)) : [],
  );
  const unknowns: Record<string, string> = {};
  const names = new Map<Node, Node>();
  for (const node of placeholders) {
    const isStepSize = stepSizes.some(({ operand }) => operand === node);
    const candidates = isStepSize ? [...STEP_SIZES, ...OTHERS] : [...OTHERS, ...STEP_SIZES];
    const name =
      candidates.find((candidate) => !usedNames.has(candidate)) ??
      fail(node.span, 'the method has too many placeholders', "Name them, as in parameters: { a: '?' }.");
    usedNames.add(name);
    unknowns[name] = [...spanText(node.span)].map((character) => plainCharacter(character).text).join('');
    names.set(node, nameNode(name, node.span));
  }
  return {
    statements: replaceNodes(statements, (node) => names.get(node)),
    parameters: { ...parameters, ...unknowns },
  };
}
