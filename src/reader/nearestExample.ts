/** Chooses the example that an error shows, from the constructs that a statement uses. It decides nothing about its meaning. */

import type { StatementExample } from '../common/edits.js';
import { BoundlabError } from '../common/errors.js';
import { flattened, nodesOfStatement, offsetOf, scriptsOf, targetNodes } from '../language/check/targets.js';
import { allNodes, type Node, type StatementNode } from '../language/syntax/ast.js';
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

function kindOfMethod(lines: readonly StatementNode[], isRandom: boolean): ExampleName {
  const nodes = lines.flatMap(nodesOfStatement);
  const gradients = nodes.filter((node) => node.kind === 'derivative');
  const examples = gradients.flatMap(({ args }) => args.slice(1)).filter(hasComputedIndex);
  const hasCopies = lines.flatMap(targetNodes).some((target) => scriptsIn(target).length > 1);
  const usesGradientSize = (node: Node): boolean =>
    node.kind === 'power' && node.exponent.kind === 'number' && allNodes(node.base).some(isGradientOrNorm);
  const isGradientOrNorm = ({ kind }: Node): boolean => kind === 'derivative' || kind === 'bars';
  if (nodes.some(isMixing)) return 'decentralized';
  if (examples.length > 1) return 'stability';
  if (gradients.some(({ args }) => hasComputedIndex(args[0]))) return 'delayed';
  if (nodes.some(usesGradientSize) && !nodes.some(({ kind }) => kind === 'reduce')) return 'adaptive';
  if (hasCopies) return 'federated';
  if (nodes.some(isProximal)) return 'proximal';
  return isRandom || gradients.some(({ args }) => args.length > 1) ? 'stochastic' : 'deterministic';
}

/** Returns the example that is most like a statement, which may have errors. */
export function nearestExample({ method, assumes = [], claim, claims = {} }: TheoremSpec<Rules>): StatementExample {
  const lines = flattened(parsed(method, parseStatements));
  const texts = [claim, ...Object.values(claims).map((named) => named.claim)];
  const ofClaims = parsed(texts, (source) => [parseClaim(source).statement ?? []].flat());
  const isRandom = ofClaims.flatMap((node) => allNodes(node)).some(isRandomQuantity);
  const hasGradient = lines.flatMap(nodesOfStatement).some(({ kind }) => kind === 'derivative');
  const isAboutNumbers = assumes.length === 0 && !hasGradient && (!method || lines.length > 0);
  return exampleNamed(isAboutNumbers ? 'sequence' : kindOfMethod(lines, isRandom));
}
