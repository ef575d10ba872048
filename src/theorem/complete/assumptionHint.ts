/** Guesses what a refused assumption was meant to say. The guess is only printed, and never decides a reading. */

import type { Notation } from '../../language/ir/nodes.js';
import { allNodes, bareName, type Node } from '../../language/syntax/ast.js';
import { isLatex } from '../../language/syntax/lexer.js';
import { spanText } from '../../language/syntax/source.js';
import { isMoment } from './closedFormula.js';
import { type Relation, sidesOf } from './relations.js';
import { symbolOf } from './scalars.js';

/** @param otherFunctions - The names of the functions other than the objective. */
export function hintFor(relation: Relation, notation: Notation, otherFunctions: readonly string[]): string {
  const nodes = sidesOf(relation).flatMap((side) => allNodes(side));
  const target = otherFunctions.find((name) => nodes.some((node) => 'callee' in node && node.callee.name === name));
  const property = similarProperty(nodes) + (target ? `@${target}` : '');
  const maximum = nodes.some(isMoment) ? undefined : asMaximum(relation, notation);
  return maximum
    ? `For a bound at all points, assume a property such as ${property}. For a bound on the run alone, define ${maximum} under \`where\`.`
    : `Assume a property such as ${property}, or a formula for all x and y. A condition on one iteration follows the claim, after "when".`;
}

function similarProperty(nodes: readonly Node[]): string {
  const gradients = nodes.filter((node) => node.kind === 'derivative');
  if (nodes.some(isMoment)) return 'unbiased or bounded-variance(sigma^2)';
  if (gradients.length > 1 || gradients.some(({ order }) => order === 2)) return 'smooth(L)';
  if (nodes.some(({ kind }) => kind === 'inner')) return 'convex or strongly-convex(mu)';
  if (nodes.some(({ kind }) => kind === 'call')) return gradients.length > 0 ? 'pl(mu)' : 'quadratic-growth(mu)';
  return 'lipschitz(G)';
}

/** Turns `|∇f(x_k)| <= G` into `G = max_{k=0}^{T} |∇f(x_k)|`. */
function asMaximum(relation: Relation, { counter, first, horizon }: Notation): string | undefined {
  if (relation.kind !== 'inequality') return undefined;
  const { left, right, span } = relation;
  const hasCounter = (side: Node): boolean => allNodes(side).some((node) => bareName(node) === counter);
  if (left.kind !== 'bars' || !hasCounter(left) || !symbolOf(right) || hasCounter(right)) return undefined;
  const operator = isLatex(span.source.text) ? '\\max' : 'max';
  return `${spanText(right.span)} = ${operator}_{${counter}=${first}}^{${horizon}} ${spanText(left.span)}`;
}
