/**
 * Finds the arbitrary points that a claim about a method compares the iterates with, such as the u of a regret bound. Each
 * becomes a variable of the method whose initial value an adversary chooses.
 */

import {
  flattened,
  offsetOf,
  offsetsUsed,
  readTargets,
  scriptsOf,
  symbolsOfStatement,
} from '../../language/check/targets.js';
import {
  allNodes,
  bareName,
  type ClaimNode,
  type Node,
  nameNode,
  replaceNodes,
  type StatementNode,
} from '../../language/syntax/ast.js';
import { fail } from '../../language/syntax/source.js';
import { tokenize } from '../../language/syntax/tokenStream.js';
import { pointsOf } from './lemma.js';
import { isPointMembership, isRandomQuantity, type Relation } from './relations.js';

/** The variable for each comparator. It has another name if the method has taken that, as x_t takes the plain x. */
export type Comparators = ReadonlyMap<string, string>;

const FRESH_NAMES = [...'uzvyw'];
const AMBIGUOUS = 'it is not clear whether this is the iterate or any point';

/** @throws {@link FormulaError} if a plain x could be the iterate as well as any point. */
export function comparatorsOf(
  method: readonly StatementNode[],
  where: readonly Relation[],
  claims: readonly ClaimNode[],
  declaredCounter?: string,
): Comparators {
  const statements = flattened(method);
  const { counter, targets } = readTargets(statements, declaredCounter);
  const variables = new Set([...targets.values()].map(({ name }) => name));
  const inMethod = new Set(statements.flatMap(symbolsOfStatement));
  const arbitrary = [
    ...where.flatMap((one) => (isPointMembership(one) ? one.left : [])),
    ...claims.flatMap((claim) => claim.arbitrary ?? []),
  ].map(bareName);
  const roots = claims.flatMap(({ statement }) => statement ?? []);
  const nodes = roots.flatMap((root) => allNodes(root));
  const indicesOf = (name: string): string[] =>
    nodes.filter((node) => scriptsOf(node)?.head.name === name).flatMap(indexSymbols);
  // In a method such as x+ = x - ..., the plain x is the iterate.
  const hasPlainIterates = ![...targets.keys()].flatMap(indexSymbols).includes(counter);
  const inNorms = nodes.flatMap((node) => (node.kind === 'bars' ? termsOf(node.operand).map(bareName) : []));
  const points = [...pointsOf(roots, () => false), ...inNorms];

  const names = new Map<string, string>();
  const usedNames = [...method, ...where, ...claims].flatMap(({ span }) =>
    tokenize(span.source, true).map(({ text }) => text),
  );
  for (const node of plainSymbols(nodes)) {
    const name = bareName(node)!;
    const isVariable = variables.has(name);
    if (names.has(name) || name === counter || (!isVariable && inMethod.has(name))) continue;
    const isComparator = arbitrary.includes(name) && (isVariable ? indicesOf(name).length > 0 : points.includes(name));
    if (isVariable && hasPlainIterates) {
      expectIterate(node, roots, counter, arbitrary.includes(name));
      continue;
    }
    if (!isComparator && isVariable && (arbitrary.includes(name) || indicesOf(name).includes(counter)))
      fail(
        node.span,
        AMBIGUOUS,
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
  return names;
}

/** Rejects a plain x that the method uses for its iterate, if it is declared arbitrary or its claim also has x_k. */
function expectIterate(node: Node, claims: readonly Node[], counter: string, isArbitrary: boolean): void {
  const name = bareName(node)!;
  const ownClaim = claims.filter((claim) => allNodes(claim).includes(node));
  if (isArbitrary || offsetsUsed(name, counter, ownClaim).includes(0))
    fail(
      node.span,
      AMBIGUOUS,
      `The method writes ${name} for the iterate ${name}_${counter}. Use one of the two spellings, and another letter for an arbitrary point.`,
    );
}

/** Replaces the comparators in a tree by their variables. `formulas` are the formulas of that tree. */
export function withComparators<T>(tree: T, formulas: readonly Node[], comparators: Comparators): T {
  if (comparators.size === 0) return tree;
  const symbols = plainSymbols(formulas.flatMap((formula) => allNodes(formula)));
  return replaceNodes(tree, (node) => {
    const name = symbols.includes(node) ? comparators.get(bareName(node)!) : undefined;
    return name ? nameNode(name, node.span) : undefined;
  });
}

/** Returns the i and k of `x_{i,k+1}`. */
const indexSymbols = (node: Node): string[] =>
  (scriptsOf(node)?.scripts ?? []).flatMap((index) => offsetOf(index)?.symbol ?? []);

const termsOf = (node: Node): Node[] => (node.kind === 'binary' ? [node.left, node.right].flatMap(termsOf) : [node]);

/** Returns the symbols without subscripts, apart from bound ones and the x of `x^k`, `∇_x` and `Var[x]`. */
function plainSymbols(nodes: readonly Node[]): Node[] {
  const bound = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const others = nodes.flatMap((node) =>
    node.kind === 'power' ? node.base : node.kind === 'derivative' ? (node.subscript ?? []) : [],
  );
  others.push(...nodes.flatMap((node) => (node.kind === 'bracket' && node.callee.name === 'Var' ? node.args : [])));
  return nodes.filter((node) => bareName(node) && !bound.includes(bareName(node)!) && !others.includes(node));
}
