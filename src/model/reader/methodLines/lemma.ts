/** A lemma about a class of functions, such as cocoercivity, is a claim about all points and has no method. */

import { isScalarFunction } from '../../../language/ir/functions.ts';
import { allNodes, bareName, type Node } from '../../../language/syntax/ast.ts';
import type { Relation } from '../formulas/relations.ts';
import { symbolOf } from '../formulas/scalars.ts';

/**
 * Returns the symbols that the claims use as points, in the order of the text, and then the vectors that `where`
 * declares.
 */
export function pointsOf(
  claims: readonly Node[],
  isDeclared: (name: string) => boolean,
  where: readonly Relation[] = [],
): string[] {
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
  const components = nodes.flatMap((node) => ('callee' in node ? node.callee.subscripts : []));
  const names = operands
    .flatMap((node) => allNodes(node))
    .filter((node) => !components.includes(node))
    .flatMap((node) => (node.kind === 'name' && !node.mark ? (symbolOf(node) ?? []) : []));
  const vectors = where.flatMap((relation) => (isVectorDeclaration(relation) ? bareName(relation.left)! : []));
  // Without a point at which a function is evaluated, the vectors are data.
  const isOfFunction = operands.length > 0 && (names.length > 0 || vectors.length > 0);
  return [...new Set([...names, ...(isOfFunction ? vectors : [])])].filter(
    (name) => !isDeclared(name) && !indices.has(name),
  );
}

/** Tests for `m ∈ ℝ^d`. The variable of a quantifier belongs to its own formula. */
const isVectorDeclaration = (relation: Relation): boolean =>
  relation.kind === 'member' &&
  !relation.isQuantifier &&
  bareName(relation.left) !== undefined &&
  relation.set.kind === 'named' &&
  relation.set.name === 'Reals' &&
  !relation.set.isDomain &&
  relation.set.sizes.map(bareName).join() === 'd';

/**
 * The engines test a lemma as a method that stays at its initial points. The first is the problem's, and the others are
 * arbitrary.
 */
export const stationaryMethod = ([first, ...others]: readonly string[]): string[] => [
  ...(others.length > 0 ? [`any ${others.map((name) => `${name}0`).join(', ')}`] : []),
  ...[first, ...others].map((name) => `${name}+ = ${name}`),
];
