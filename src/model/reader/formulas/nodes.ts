/** Generic operations on the syntax trees of a system of indexed equations. */

import { isProjectionName, proximalFactors } from '../../../language/check/calls.ts';
import { SAMPLE_ORACLE } from '../../../language/check/samples.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  replaceNodes,
} from '../../../language/syntax/ast.ts';
import type { Span } from '../../../language/syntax/source.ts';
import { numeral, type Relation, sidesOf } from './relations.ts';

export const nodesIn = (relations: readonly Relation[]): Node[] =>
  relations.flatMap(sidesOf).flatMap((side) => allNodes(side));

/** Returns the names in some nodes, including those of functions. */
export const namesIn = (nodes: readonly Node[]): NameNode[] =>
  nodes.flatMap((node) => (node.kind === 'name' ? node : 'callee' in node ? node.callee : []));

/** Transforms the nodes directly below a node, including the name of a function and the index of a sum. */
export const mapChildren = (node: Node, transform: (child: Node) => Node): Node =>
  replaceNodes(node, (part) => (part === node ? undefined : transform(part)));

/** Rewrites a tree from the leaves up. Where `rule` returns undefined, the node stays. */
export function rewriteNodes(node: Node, rule: (part: Node) => Node | undefined): Node {
  const updated = mapChildren(node, (child) => rewriteNodes(child, rule));
  return rule(updated) ?? updated;
}

/** Transforms all formulas of a relation. */
export function mapRelation(relation: Relation, transform: (node: Node) => Node): Relation {
  const left = transform(relation.left);
  if ('right' in relation) return { ...relation, left, right: transform(relation.right) };
  const inside = <T extends object>(part: T): T =>
    replaceNodes(part, (node) => ((node as object) === part ? undefined : transform(node)));
  if (relation.kind === 'member') return { ...relation, left, set: inside(relation.set) };
  return relation.kind === 'draw'
    ? { ...relation, left, distribution: inside(relation.distribution) }
    : { ...relation, left };
}

/** Replaces a symbol where no sum has it as its index. */
export function substituteName(node: Node, name: string, by: Node): Node {
  if (bareName(node) === name) return { ...by, span: node.span };
  const isBound = (child: Node): boolean =>
    node.kind === 'reduce' &&
    node.binder.variable.name === name &&
    (child === node.body || child === node.binder.variable);
  return mapChildren(node, (child) => (isBound(child) ? child : substituteName(child, name, by)));
}

/** Returns `symbol + offset`, or a numeral if there is no symbol. */
export function indexNode(symbol: string | undefined, offset: number, span: Span): Node {
  const size = numeral(Math.abs(offset), span);
  if (!symbol) return offset < 0 ? { kind: 'negate', operand: size, span } : size;
  const left = nameNode(symbol, span);
  return offset === 0 ? left : { kind: 'binary', operator: offset > 0 ? '+' : '-', left, right: size, span };
}

export const callNode = (name: string, args: readonly Node[], span: Span): Node => ({
  kind: 'call',
  callee: nameNode(name, span),
  args,
  isTight: true,
  span,
});

/** Tests for the `z_{i<=n}` that `z_1, ..., z_n` stands for. */
export const isListedFamily = (node: Node): boolean =>
  node.kind === 'name' && node.subscripts.some((script) => script.kind === 'binary' && script.operator === '<=');

/** Returns the first of some names that no node has. */
export function unusedName(candidates: readonly string[], nodes: readonly Node[]): string {
  const used = new Set(namesIn(nodes).map(({ name }) => name));
  let name = candidates.find((candidate) => !used.has(candidate)) ?? candidates[0];
  while (used.has(name)) name += 'hat';
  return name;
}

export const isProjectionCall = (node: Node): boolean => node.kind === 'call' && isProjectionName(node.callee.name);

const isStepToPoint = (node: NodeOf<'call'>): boolean => proximalFactors(node).length > 0 || isProjectionCall(node);

/** Returns the points at which some formulas take a gradient or a proximal step, or project. */
export const pointsOfOracles = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) => {
    if (node.kind === 'derivative' || (node.kind === 'call' && node.callee.name === SAMPLE_ORACLE)) return node.args[0];
    return node.kind === 'call' && isStepToPoint(node) ? node : [];
  });

/** Returns the value of a numeral, which may be negative. */
export const fixedIndex = (script: Node | undefined): number | undefined =>
  script && !offsetOf(script)?.symbol ? offsetOf(script)?.offset : undefined;
