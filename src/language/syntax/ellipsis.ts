/**
 * Reads `a_1 + ... + a_n` and `min{f(x_0), ..., f(x_k)}` as reductions over the subscript in which their terms differ.
 */

import {
  allNodes,
  childNodes,
  inclusiveLimit,
  type Node,
  nameNode,
  type Reduction,
  replaceNodes,
  structureOf,
  ungrouped,
} from './ast.ts';
import { fail, type Span } from './source.ts';

/**
 * Returns the pairs of subscripts and superscripts in which two terms differ, or undefined if they differ in anything
 * else.
 */
function differences(a: Node, b: Node): [Node, Node][] | undefined {
  if (structureOf(a) === structureOf(b)) return [];
  if (ungrouped(a).kind === 'number') return [[a, b]];
  const ofA = childNodes(a);
  const ofB = childNodes(b);
  const blank = (node: Node, children: readonly Node[]): string =>
    structureOf(replaceNodes(node, (part) => (children.includes(part) ? nameNode('', part.span) : undefined)));
  if (blank(a, ofA) !== blank(b, ofB)) return undefined;
  const found = ofA.map((child, i) => differences(child, ofB[i]));
  return found.includes(undefined) ? undefined : found.flatMap((pairs) => pairs!);
}

/**
 * @param leading - The terms before the dots.
 * @throws {@link FormulaError} unless the terms count up by one from a numeral.
 */
export function reductionOf(operator: Reduction, leading: readonly Node[], last: Node, span: Span): Node {
  const [first] = leading;
  const pairs = differences(first, last) ?? [];
  const [lower, upper] = (pairs[0] ?? []).map(ungrouped);
  const numberOf = (node: Node | undefined): number =>
    node && ungrouped(node).kind === 'number' ? Number((ungrouped(node) as { digits: string }).digits) : Number.NaN;
  const isRegular =
    pairs.length > 0 &&
    !(numberOf(upper) < numberOf(lower) + leading.length) &&
    // The terms of `1 + ... + q^k` and of `2 + ... + 2k` need not count up by one.
    allNodes(upper).every(({ kind }) => kind !== 'power' && kind !== 'call') &&
    !(upper.kind === 'product' && leading.length === 1 && numberOf(lower) > 1) &&
    pairs.every(
      ([a, b]) => structureOf(ungrouped(a)) === structureOf(lower) && structureOf(ungrouped(b)) === structureOf(upper),
    ) &&
    leading.every((term, i) => i === 0 || numberOf(differences(first, term)?.[0]?.[1]) === numberOf(lower) + i);
  if (!isRegular)
    fail(span, 'it is not clear what the dots stand for', `Write ${operator}_{j=1}^{k} with a general term.`);
  const usedNames = [first, last]
    .flatMap((term) => allNodes(term))
    .map((node) => (node.kind === 'name' ? node.name : ''));
  const variable = nameNode([...'jsri'].find((name) => !usedNames.includes(name))!, span);
  const body = replaceNodes(first, (node) => (pairs.some(([a]) => a === node) ? variable : undefined));
  const binder = { variable, lower: inclusiveLimit(lower), upper: inclusiveLimit(upper) };
  return { kind: 'reduce', operator, binder, body, span };
}
