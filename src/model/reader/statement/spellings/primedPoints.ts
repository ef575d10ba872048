/**
 * Reads the prime of `|∇f(W) - ∇f(W')| <= L*|W - W'|` as part of a name. No function is evaluated at a transposed
 * point, so a primed letter that is the whole argument of one is a second point.
 */

import { bareName, type Node, nameNode, PRIMED } from '../../../../language/syntax/ast.ts';
import { spanText } from '../../../../language/syntax/source.ts';
import { nodesOf, replacedIn } from '../entries.ts';
import type { Spelling } from '../rewrite.ts';

const OBJECTIVES = ['f', 'F', 'l'];

/** Returns the W of `W'`. The transpose `W^⊤` has the same node. */
const primedLetter = (node: Node | undefined): string | undefined =>
  node?.kind === 'prime' && /['′’]$/.test(spanText(node.span)) ? bareName(node.operand) : undefined;

/** Returns the W of `∇f(W')` and of `f_i(W'; ξ)`. */
const primedArguments = (nodes: readonly Node[]): string[] =>
  nodes.flatMap((node) => {
    const isOfObjective = node.kind === 'derivative' || (node.kind === 'call' && OBJECTIVES.includes(node.callee.name));
    return (isOfObjective && primedLetter(node.args[0])) || [];
  });

const DESCENT = { method: 'x+ = x - ∇f(x)/L', where: ['L > 0'], claim: 'f(x+) <= f(x)' };

export const primedPoints: Spelling = {
  example: [
    { ...DESCENT, assumes: ["|∇f(x) - ∇f(x')| <= L*|x - x'|"] },
    { ...DESCENT, assumes: ['|∇f(x) - ∇f(y)| <= L*|x - y|'] },
  ],
  plan(entries, { method, assumes }) {
    // The points of a lemma are those of its claims. Those of an assumption belong to it alone.
    const ofLemma = !method && assumes ? primedArguments(nodesOf(entries, 'claims')) : [];
    if (ofLemma.length + primedArguments(nodesOf(entries, 'assumes')).length === 0) return undefined;
    return (entry) => {
      const letters = [...ofLemma, ...(entry.field === 'assumes' ? primedArguments(entry.nodes) : [])];
      return replacedIn(entry, (node) =>
        letters.includes(primedLetter(node)!) ? nameNode(primedLetter(node) + PRIMED, node.span) : undefined,
      );
    };
  },
};
