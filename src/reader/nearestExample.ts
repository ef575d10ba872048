/** Chooses the example that an error shows, from the constructs that a statement uses. It decides nothing about its meaning. */

import type { StatementExample } from '../common/edits.js';
import { BoundlabError } from '../common/errors.js';
import { flattened, nodesOfStatement, offsetOf, scriptsOf, targetNodes } from '../language/check/targets.js';
import { allNodes, bareName, type Node, type StatementNode } from '../language/syntax/ast.js';
import { parseClaim } from '../language/syntax/parser.js';
import { parseStatements } from '../language/syntax/statements.js';
import { isRandomQuantity } from './complete/relations.js';
import { type ExampleName, exampleNamed } from './examples.js';
import type { Rules, TheoremSpec } from './theoremSpec.js';

/** Parses the texts among some values, and leaves out those with a syntax error. */
function parsed<T>(values: unknown, parse: (source: { text: string; where: string }) => T[]): T[] {
  return [values].flat().flatMap((text) => {
    try {
      return typeof text === 'string' ? parse({ text, where: 'example' }) : [];
    } catch (error) {
      if (error instanceof BoundlabError) return [];
      throw error;
    }
  });
}

const scriptsIn = (node: Node): readonly Node[] => scriptsOf(node)?.scripts ?? [];

const calls = (node: Node, names: readonly string[]): boolean =>
  (node.kind === 'call' || node.kind === 'bracket') && names.includes(node.callee.name);

/** Tests for a subscript such as that of x_{s_k} or x_{k - tau}. */
const hasComputedIndex = (node: Node): boolean => scriptsIn(node).some((script) => !offsetOf(script));

/** Tests for a sum such as that of W_{i,j}*x_{j,k}. */
const isMixing = (node: Node): boolean =>
  node.kind === 'reduce' &&
  node.body.kind === 'product' &&
  node.body.factors.length > 1 &&
  scriptsIn(node.body.factors[0].operand).length > 1;

const isProximal = (node: Node): boolean =>
  calls(node, ['prox', 'proj']) || (node.kind === 'reduce' && node.operator === 'argmin');

const nameOf = (node: Node): string | undefined => scriptsOf(node)?.head.name;

/** Tests for a worker's oracle at its own copy, such as g_i(x_i). */
function isAtOwnCopy(node: Node): boolean {
  if (node.kind !== 'call' && node.kind !== 'derivative') return false;
  const [worker] = node.callee.subscripts.map(bareName);
  return worker !== undefined && node.args.length > 0 && scriptsIn(node.args[0]).map(bareName).includes(worker);
}

/** Counts the variables whose line has a gradient at that same variable. Each is one run of a method. */
function countRuns(lines: readonly StatementNode[]): number {
  const updated = lines.flatMap((line) => {
    const points = nodesOfStatement(line).flatMap((node) => (node.kind === 'derivative' ? node.args.slice(0, 1) : []));
    return targetNodes(line).flatMap((target) => (points.map(nameOf).includes(nameOf(target)) ? [nameOf(target)] : []));
  });
  return new Set(updated).size;
}

/** Tests for x - x', the distance to the run on another training set. */
const hasPrimedTerm = (node: Node): boolean =>
  node.kind === 'binary' && node.operator === '-' && node.right.kind === 'prime';

function kindOfMethod(lines: readonly StatementNode[], claims: readonly Node[]): ExampleName {
  const nodes = lines.flatMap(nodesOfStatement);
  const isRandom = claims.some(isRandomQuantity);
  const gradients = nodes.filter((node) => node.kind === 'derivative');
  const examples = gradients.flatMap(({ args }) => args.slice(1)).filter(hasComputedIndex);
  const hasCopies = lines.flatMap(targetNodes).some((target) => scriptsIn(target).length > 1);
  const usesGradientSize = (node: Node): boolean =>
    node.kind === 'power' && node.exponent.kind === 'number' && allNodes(node.base).some(isGradientOrNorm);
  const isGradientOrNorm = ({ kind }: Node): boolean => kind === 'derivative' || kind === 'bars';
  if (nodes.some(isMixing)) return 'decentralized';
  if (examples.length > 1 || countRuns(lines) > 1 || claims.some(hasPrimedTerm)) return 'stability';
  if (gradients.some(({ args }) => hasComputedIndex(args[0]))) return 'delayed';
  if (nodes.some(usesGradientSize) && !nodes.some(({ kind }) => kind === 'reduce')) return 'adaptive';
  if (hasCopies || nodes.some(isAtOwnCopy)) return 'federated';
  if (nodes.some(isProximal)) return 'proximal';
  return isRandom || gradients.some(({ args }) => args.length > 1) ? 'stochastic' : 'deterministic';
}

/** Returns the example that is most like a statement, which may have errors. */
export function nearestExample({ method, assumes = [], claim, claims = {} }: TheoremSpec<Rules>): StatementExample {
  const lines = flattened(parsed(method, parseStatements));
  const texts = [claim, ...Object.values(claims).map((named) => named.claim)];
  const ofClaims = parsed(texts, (source) => [parseClaim(source).statement ?? []].flat());
  const hasGradient = lines.flatMap(nodesOfStatement).some(({ kind }) => kind === 'derivative');
  const isAboutNumbers = assumes.length === 0 && !hasGradient && (!method || lines.length > 0);
  return exampleNamed(
    isAboutNumbers
      ? 'sequence'
      : kindOfMethod(
          lines,
          ofClaims.flatMap((node) => allNodes(node)),
        ),
  );
}
