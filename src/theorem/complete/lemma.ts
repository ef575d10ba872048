/** A lemma about a class of functions, such as cocoercivity, is a claim about all points and has no method. */

import { isScalarFunction } from '../../language/ir/functions.js';
import { allNodes, type Node } from '../../language/syntax/ast.js';
import { symbolOf } from './scalars.js';

/** Returns the symbols that the claims use as points, in the order of the text. */
export function pointsOf(claims: readonly Node[], isDeclared: (name: string) => boolean): string[] {
  const nodes = claims.flatMap((node) => allNodes(node));
  const factors = new Set(nodes.flatMap((node) => (node.kind === 'name' && !node.mark ? node.name : [])));
  const operands = nodes.flatMap((node) => {
    if (node.kind === 'inner') return [node.left, node.right];
    if (node.kind === 'derivative') return node.args;
    const { name } = node.kind === 'call' ? node.callee : { name: undefined };
    const isFunction = name !== undefined && !isScalarFunction(name) && !isDeclared(name) && !factors.has(name);
    return isFunction && node.kind === 'call' ? node.args : [];
  });
  const indices = new Set(nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : [])));
  const names = operands
    .flatMap((node) => allNodes(node))
    .flatMap((node) => (node.kind === 'name' && !node.mark ? (symbolOf(node) ?? []) : []));
  return [...new Set(names)].filter((name) => !isDeclared(name) && !indices.has(name));
}

/** The engines test a lemma as a method that stays at its initial points. The first is the problem's, and the others are arbitrary. */
export const stationaryMethod = ([first, ...others]: readonly string[]): string[] => [
  ...(others.length > 0 ? [`any ${others.map((name) => `${name}0`).join(', ')}`] : []),
  ...[first, ...others].map((name) => `${name}+ = ${name}`),
];
