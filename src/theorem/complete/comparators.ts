/**
 * Finds the arbitrary points that a claim about a method compares the iterates with, such as the u of a regret bound. Each
 * becomes a variable of the method whose initial value an adversary chooses.
 */

import { flattened, offsetOf, readTargets, scriptsOf, symbolsOfStatement } from '../../language/check/targets.js';
import { allNodes, bareName, type Node } from '../../language/syntax/ast.js';
import { parseClaim } from '../../language/syntax/parser.js';
import { fail, type Source } from '../../language/syntax/source.js';
import { parseStatements } from '../../language/syntax/statements.js';
import { tokenize } from '../../language/syntax/tokenStream.js';
import { pointsOf } from './lemma.js';
import { isPointMembership, isRandomQuantity, parseRelations } from './relations.js';
import { edited, nodesOfSource } from './sourceEdits.js';

export interface Comparators {
  /** The lines to add to the method. */
  readonly lines: readonly string[];
  readonly names: readonly string[];
  /** Gives a comparator another name if it has that of a variable, as the plain x next to x_t has. */
  readonly rewrite: (source: Source) => string;
}

const FRESH_NAMES = [...'uzvyw'];

/** @throws {@link FormulaError} if a plain x could be the iterate as well as any point. */
export function comparatorsOf(
  method: readonly Source[],
  where: readonly Source[],
  claims: readonly Source[],
  declaredCounter?: string,
): Comparators {
  const statements = flattened(method.flatMap(parseStatements));
  const { counter, targets } = readTargets(statements, declaredCounter);
  const variables = new Set([...targets.values()].map(({ name }) => name));
  const inMethod = new Set(statements.flatMap(symbolsOfStatement));
  const parsed = claims.map(parseClaim);
  const arbitrary = [
    ...where.flatMap(parseRelations).flatMap((one) => (isPointMembership(one) ? one.left : [])),
    ...parsed.flatMap((claim) => claim.arbitrary ?? []),
  ].map(bareName);
  const roots = parsed.flatMap(({ statement }) => statement ?? []);
  const nodes = roots.flatMap((root) => allNodes(root));
  const indicesOf = (name: string): (string | undefined)[] =>
    nodes
      .flatMap((node) => (scriptsOf(node)?.head.name === name ? scriptsOf(node)!.scripts : []))
      .map((index) => offsetOf(index)?.symbol);
  const inNorms = nodes.flatMap((node) => (node.kind === 'bars' ? termsOf(node.operand).map(bareName) : []));
  const points = [...pointsOf(roots, () => false), ...inNorms];

  const names = new Map<string, string>();
  const usedNames = [...method, ...where, ...claims].flatMap((source) =>
    tokenize(source, true).map(({ text }) => text),
  );
  for (const node of plainSymbols(nodes)) {
    const name = bareName(node)!;
    const isVariable = variables.has(name);
    if (names.has(name) || name === counter || (isVariable ? !inMethod.has(counter) : inMethod.has(name))) continue;
    const isComparator =
      arbitrary.includes(name) && (isVariable ? indicesOf(name).some(Boolean) : points.includes(name));
    if (!isComparator && isVariable && (arbitrary.includes(name) || indicesOf(name).includes(counter)))
      fail(
        node.span,
        'it is not clear whether this is the iterate or any point',
        `Write ${name}_${counter} for the iterate, or ${name}* for the minimizer. For any point, add the hypothesis ${name} ∈ ℝ^d or ${name} ∈ X.`,
      );
    if (!isComparator) continue;
    if (nodes.some(isRandomQuantity))
      fail(
        node.span,
        'an arbitrary point is not supported in a claim about an expectation or a probability',
        'Compare with the minimizer.',
      );
    const fresh = FRESH_NAMES.find((one) => !usedNames.includes(one) && ![...names.values()].includes(one));
    names.set(name, isVariable ? (fresh ?? `${name}any`) : name);
  }
  const rewrite = (source: Source): string =>
    edited(
      source,
      plainSymbols(nodesOfSource(source)).flatMap((node) => {
        const name = names.get(bareName(node)!);
        return name && name !== bareName(node) ? { ...node.span, text: ` ${name} ` } : [];
      }),
    );
  return {
    lines: [...names.values()].map((name) => `any ${name}0`),
    names: [...names.values()],
    rewrite: names.size > 0 ? rewrite : ({ text }) => text,
  };
}

const termsOf = (node: Node): Node[] => (node.kind === 'binary' ? [node.left, node.right].flatMap(termsOf) : [node]);

/** Returns the symbols without subscripts, apart from bound ones, the x of `x^k`, and the x of `∇_x`. */
function plainSymbols(nodes: readonly Node[]): Node[] {
  const bound = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const others = nodes.flatMap((node) =>
    node.kind === 'power' ? node.base : node.kind === 'derivative' ? (node.subscript ?? []) : [],
  );
  return nodes.filter((node) => bareName(node) && !bound.includes(bareName(node)!) && !others.includes(node));
}
