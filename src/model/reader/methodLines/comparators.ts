/**
 * Finds the arbitrary points that a claim about a method compares the iterates with, such as the u of a regret bound.
 * Each becomes a variable of the method whose initial value an adversary chooses.
 */

import { append } from '../../../common/arrays.ts';
import {
  flattened,
  offsetOf,
  offsetsUsed,
  readTargets,
  scriptsOf,
  symbolsOfStatement,
} from '../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  type ClaimNode,
  type Node,
  nameNode,
  replaceNodes,
  type StatementNode,
} from '../../../language/syntax/ast.ts';
import { adding, fail, replacing, spanText } from '../../../language/syntax/source.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import type { DefinitionNodes } from '../fields/theoremSpec.ts';
import { isPointMembership, isRandomQuantity, type Relation } from '../formulas/relations.ts';
import { pointsOf } from './lemma.ts';

/** The variable for each comparator. It has another name if the method has taken that, as x_t takes the plain x. */
export type Comparators = ReadonlyMap<string, string>;

const FRESH_NAMES = [...'uzvyw'];
const AMBIGUOUS = 'it is not clear whether this is the iterate or any point';

interface Statement {
  readonly method: readonly StatementNode[];
  readonly where: readonly Relation[];
  readonly definitions: DefinitionNodes;
  readonly claims: readonly ClaimNode[];
  /** A theorem with its own function or initial point has no comparators. Its arbitrary points are parameters. */
  readonly hasOwnProblem: boolean;
}

/** @throws {@link FormulaError} if a plain x could be the iterate as well as any point. */
export function comparatorsOf(statement: Statement, counter: string): Comparators {
  const { method, where, definitions, claims, hasOwnProblem } = statement;
  const statements = flattened(method);
  const { targets } = readTargets(statements, counter);
  const variables = new Set([...targets.values()].map(({ name }) => name));
  const inMethod = new Set(statements.flatMap(symbolsOfStatement));
  const arbitrary = [
    ...where.flatMap((relation) => (isPointMembership(relation) ? relation.left : [])),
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
    if (names.has(name) || name === counter || (!isVariable && (hasOwnProblem || inMethod.has(name)))) continue;
    const isComparator = arbitrary.includes(name) && (isVariable ? indicesOf(name).length > 0 : points.includes(name));
    if (isVariable && hasPlainIterates) {
      expectIterate(node, roots, counter, arbitrary.includes(name));
      continue;
    }
    if (!isComparator && isVariable && (arbitrary.includes(name) || indicesOf(name).includes(counter)))
      fail(
        node.span,
        AMBIGUOUS,
        'An iterate has the counter as its index, the minimizer has a star, and any other point needs its set.',
        replacing(node.span, `${spanText(node.span)}_${counter}`, 'for the iterate'),
        replacing(node.span, `${spanText(node.span)}^*`, 'for the minimizer'),
        adding('where', `${name} ∈ X`, 'for any feasible point'),
      );
    if (!isComparator) continue;
    expectSupported(node, nodes, hasOwnProblem);
    const fresh = FRESH_NAMES.find((fresh) => !usedNames.includes(fresh) && ![...names.values()].includes(fresh));
    names.set(name, isVariable ? (fresh ?? `${name}any`) : name);
  }
  const isAmbiguous = (name: string, formula: Node): boolean => {
    if (!variables.has(name)) return false;
    const offsets = offsetsUsed(name, counter, [formula]);
    return arbitrary.includes(name) || (hasPlainIterates ? offsets.includes(0) : offsets.length > 0);
  };
  const unclear = definingFormulas(where, definitions, names).flatMap(({ right, resolved }) =>
    plainSymbols(allNodes(right)).filter(
      (node) => !resolved.includes(bareName(node)!) && isAmbiguous(bareName(node)!, right),
    ),
  );
  if (unclear.length > 0)
    fail(
      unclear[0].span,
      AMBIGUOUS,
      'For any point, use another letter, and write it in the claim.',
      replacing(unclear[0].span, `${spanText(unclear[0].span)}_${counter}`, 'for the iterate'),
    );
  return names;
}

function expectSupported(comparator: Node, claimNodes: readonly Node[], hasOwnProblem: boolean): void {
  if (hasOwnProblem)
    fail(comparator.span, AMBIGUOUS, 'For any point, use another letter, and declare it under `parameters`.');
  if (claimNodes.some(isRandomQuantity))
    fail(
      comparator.span,
      'an arbitrary point is not supported in a claim about an expectation or a probability',
      'Compare with the minimizer.',
    );
}

/** Returns the right side of each definition, and the symbols in it that are arguments or comparators. */
function definingFormulas(where: readonly Relation[], definitions: DefinitionNodes, comparators: Comparators) {
  const listed = where.flatMap((relation) => {
    if (relation.kind !== 'equation') return [];
    return { right: relation.right, resolved: [...allNodes(relation.left).map(bareName), ...comparators.keys()] };
  });
  const named = Object.entries(definitions).flatMap(([text, definition]) => {
    if (definition.kind !== 'formula') return [];
    const tokens = tokenize({ text, where: definition.node.span.source.where }, true);
    return { right: definition.node, resolved: tokens.map((token) => token.text) };
  });
  return [...listed, ...named];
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
  append(
    others,
    nodes.flatMap((node) => (node.kind === 'bracket' && node.callee.name === 'Var' ? node.args : [])),
  );
  return nodes.filter((node) => bareName(node) && !bound.includes(bareName(node)!) && !others.includes(node));
}
