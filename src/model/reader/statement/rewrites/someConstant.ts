/**
 * Turns a bound with an unspecified factor into O(...), which is how the engines know it.
 *
 *     gap <= C*L*D^2/k for some C > 0                       becomes     gap <= O(L*D^2/k)
 *     f(x) <= f* + C_1*a + C_2*b for some C_1, C_2 > 0      becomes     f(x) <= f* + O(a + b)
 *
 * The larger such a factor is, the weaker is the claim, so the smallest one that works can be measured. A constant in
 * any other place, as in exp(-c*k) or in a step size, is a choice of the author, and is refused.
 */

import {
  allNodes,
  type ClaimNode,
  type Node,
  nameNode,
  structureOf,
  ungrouped,
} from '../../../../language/syntax/ast.ts';
import { CHOSEN_CONSTANT } from '../../../../language/syntax/parser.ts';
import { fail, wholeSpan } from '../../../../language/syntax/source.ts';
import { claimNodes } from '../../formulas/fieldTexts.ts';
import { callNode } from '../../formulas/nodes.ts';
import { numeral } from '../../formulas/relations.ts';
import { type Entry, entriesOf, nodesOf, withTree } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

type IsOpen = (node: Node) => boolean;

const summandsOf = (node: Node): Node[] =>
  node.kind === 'binary' && node.operator === '+' ? [node.left, node.right].flatMap(summandsOf) : [node];

const sumOf = (terms: readonly Node[]): Node =>
  terms.reduce((left, right) => ({ kind: 'binary', operator: '+', left, right, span: left.span }));

/** Returns a term without its open factor, or undefined if it has none. The parser reads `C(a + b)` as a call. */
function withoutFactor(term: Node, isOpen: IsOpen): Node | undefined {
  const node = ungrouped(term);
  if (isOpen(node)) return numeral(1, node.span);
  if (node.kind === 'call' && isOpen(node.callee) && node.args.length === 1)
    return { kind: 'group', operand: node.args[0], span: node.span };
  if (node.kind !== 'product') return undefined;
  const rests = node.factors.map(({ operator, operand }) =>
    operator === '/' || operator === 'mod' ? undefined : withoutFactor(operand, isOpen),
  );
  const position = rests.findIndex((rest) => rest !== undefined);
  if (position < 0) return undefined;
  const [first, ...others] = node.factors.with(position, { ...node.factors[position], operand: rests[position]! });
  const isIdle = isOpen(node.factors[0].operand) && others[0].operator !== '/';
  const factors = isIdle ? others.with(0, { ...others[0], operator: '' }) : [first, ...others];
  return factors.length === 1 ? factors[0].operand : { kind: 'group', operand: { ...node, factors }, span: node.span };
}

/** Rewrites `a <= b`, also as the event of `P[a <= b] >= c`. */
function withOrder(relation: Node, isOpen: IsOpen): Node {
  if (relation.kind !== 'binary') return relation;
  const { operator, left, right } = relation;
  if (operator === '>=' && left.kind === 'bracket' && left.callee.name === 'P')
    return { ...relation, left: { ...left, args: left.args.map((event) => withOrder(event, isOpen)) } };
  const terms = summandsOf(ungrouped(right));
  const open = terms.flatMap((term) => withoutFactor(term, isOpen) ?? []);
  if (operator !== '<=' || open.length === 0) return relation;
  const explicit = terms.filter((term) => !withoutFactor(term, isOpen));
  return { ...relation, right: sumOf([...explicit, callNode('O', [sumOf(open)], right.span)]) };
}

/** @param hypotheses - The nodes of the method and of the hypotheses, which must not have the constant. */
function rewrittenClaim(entry: Entry<'claims'>, hypotheses: readonly Node[]): Entry<'claims'> {
  const { existing, ...claim } = entry.tree;
  if (!existing) return entry;
  const isOpen: IsOpen = (node) => node.kind === 'name' && existing.map(structureOf).includes(structureOf(node));
  const tree: ClaimNode = { ...claim, statement: claim.statement && withOrder(claim.statement, isOpen) };
  const nodes = [...claimNodes(tree).flatMap((node) => allNodes(node)), ...hypotheses];
  const chosen = nodes.map((node) => ('callee' in node ? node.callee : node)).find(isOpen);
  if (chosen) fail(chosen.span, CHOSEN_CONSTANT.problem, CHOSEN_CONSTANT.advice);
  if (tree.statement === claim.statement) fail(existing[0].span, 'the bound does not have this constant');
  return withTree(entry, tree);
}

const DESCENT = { method: 'x+ = x - ∇f(x)/L', assumes: ['convex'] };

export const someConstant: Rewrite = {
  example: [
    { ...DESCENT, claim: 'f(x) <= f* + C*L*D^2/k for some C > 0' },
    { ...DESCENT, claim: 'f(x) - f* = O(L*D^2/k)' },
  ],
  plan(entries) {
    if (!entriesOf(entries, 'claims').some(({ tree }) => tree.existing)) return undefined;
    // An assumption such as smooth(L) has no tree, so each of its words counts as a symbol.
    const words = entriesOf(entries, 'assumes').flatMap(({ source }) =>
      (source.text.match(/\w+/g) ?? []).map((word) => nameNode(word, wholeSpan(source))),
    );
    const hypotheses = [...nodesOf(entries, 'method', 'assumes', 'where', 'record'), ...words];
    return (entry) => (entry.field === 'claims' ? rewrittenClaim(entry, hypotheses) : entry);
  },
};
