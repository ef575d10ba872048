/** Reads `F_i = a_i^2 for i = 1, ..., d` in a theorem about data as the family `F_{i<=d} = a_i^2`. */

import { allNodes, bareName, childNodes, type Node } from '../../../language/syntax/ast.ts';
import { comparison, isEquation, type Relation, sidesOf } from '../formulas/relations.ts';

/**
 * An index that a claim or a condition is about stays a parameter of the theorem.
 *
 * @param entries - The entries of `where`, each with its relations.
 */
export function withSizedFamilies(entries: readonly Relation[][], claims: readonly Node[]): Relation[][] {
  return entries.map((entry) => {
    const conditions = entries
      .filter((other) => !other.some(isEquation))
      .flat()
      .flatMap(sidesOf);
    return entry.reduce((relations, range) => withSize(relations, range, [...claims, ...conditions]), entry);
  });
}

function withSize(entry: Relation[], range: Relation, others: readonly Node[]): Relation[] {
  const index = bareName(range.left);
  if (!index || range.kind !== 'member' || range.set.kind !== 'integers') return entry;
  const { first, last } = range.set;
  if (!last || first.kind !== 'number' || Number(first.digits) !== 1) return entry;
  const isIndex = (node: Node): boolean => bareName(node) === index;
  const uses = entry.filter(
    (relation) => relation !== range && sidesOf(relation).some((side) => allNodes(side).some(isIndex)),
  );
  const isFamily = (relation: Relation): boolean =>
    isEquation(relation) && relation.left.kind === 'name' && relation.left.subscripts.some(isIndex);
  if (uses.length === 0 || !uses.every(isFamily) || others.some((formula) => isFreeIn(formula, index))) return entry;
  const sized = (script: Node): Node => (isIndex(script) ? comparison('<=', script, last, script.span) : script);
  return entry.flatMap((relation) => {
    const { left } = relation;
    if (!uses.includes(relation) || left.kind !== 'name') return relation === range ? [] : relation;
    return { ...relation, left: { ...left, subscripts: left.subscripts.map(sized) } };
  });
}

const isFreeIn = (node: Node, name: string): boolean =>
  bareName(node) === name ||
  (!(node.kind === 'reduce' && node.binder.variable.name === name) &&
    childNodes(node).some((child) => isFreeIn(child, name)));
