/**
 * Names the measures of generalization. No formula can define x', x^{(i)} or a risk, since they belong to another
 * training set or to the population. A theorem that has such a symbol of its own keeps it.
 *
 *     E[‖x_T - x'_T‖] <= 2*G*eta*T/n     becomes     E[argStability_T] <= 2*G*eta*T/n
 */

import { memoizeByText } from '../../../../common/lazy.ts';
import { scriptsOf } from '../../../../language/check/targets.ts';
import { allNodes, bareName, type Node, nameNode, replaceNodes, structureOf } from '../../../../language/syntax/ast.ts';
import { parseExpression } from '../../../../language/syntax/parser.ts';
import { namesIn, rewriteNodes } from '../../formulas/nodes.ts';
import { TRAINING_MEASURES } from '../../subjects/libraryQuantities.ts';
import { linesIn, nodesOf, replacedIn } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

const patternOf = memoizeByText((latex) => parseExpression({ text: `$${latex}$`, where: 'measure' }));

const hasCopies = (nodes: readonly Node[]): boolean =>
  nodes.map(scriptsOf).some((use) => use?.head.name === 'x' && use.scripts.length > 1);

/** The pattern decides whether the prime of x_T' is a transpose: no measure has one. */
const withPrimeFirst = (node: Node): Node | undefined =>
  node.kind === 'prime' && node.operand.kind === 'name' && node.operand.name === 'x'
    ? { ...node.operand, name: 'xprime' }
    : undefined;

const SGD = {
  method: 'w_{t+1} = w_t - eta*∇f(w_t; z_{i_t})',
  assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  where: ['eta <= 2/L'],
};

export const risks: Rewrite = {
  example: [
    { ...SGD, claim: 'E[F(w_T) - F_S(w_T)] <= 2*G^2*eta*T/n' },
    { ...SGD, claim: 'E[genGap_T] <= 2*G^2*eta*T/n' },
  ],
  plan(entries, { iterate, risk, own }) {
    const defining = nodesOf(entries, 'method', 'where', 'record');
    const hasLines = linesIn(entries, 'method').length > 0;
    if (hasLines && !iterate) return undefined;
    const hasTwin = !own.has('xprime') && !own.has("x'") && !namesIn(defining).some(({ name }) => name === 'xprime');
    // A method of the library may have workers.
    const mayReplaceExample = hasLines && !hasCopies(defining);
    const measureOf = (original: Node): Node | undefined => {
      if (original.kind !== 'bars' && original.kind !== 'binary' && original.kind !== 'call') return undefined;
      const node = rewriteNodes(original, withPrimeFirst);
      const nodes = allNodes(node);
      const names = namesIn(nodes);
      const iteration = names.find(({ name }) => name === 'x')?.subscripts[0];
      const isForeign = names.some(({ name }) => name === risk || (hasTwin && name === 'xprime'));
      if (!iteration || !(isForeign || (mayReplaceExample && hasCopies(nodes)))) return undefined;
      const instantiate = (part: Node): Node | undefined => {
        if (bareName(part) === 'k') return iteration;
        return part.kind === 'name' && part.name === 'R' ? { ...part, name: risk ?? '' } : undefined;
      };
      const text = structureOf(node);
      const found = TRAINING_MEASURES.find(
        ({ latex }) => structureOf(replaceNodes(patternOf(latex!), instantiate)) === text,
      );
      return found && nameNode(found.symbol, original.span, [iteration]);
    };
    const claims = nodesOf(entries, 'claims');
    const names = namesIn(claims).map(({ name }) => name);
    const mayHave = risk || names.includes('xprime') || claims.some(withPrimeFirst) || hasCopies(claims);
    if (!mayHave || !claims.some(measureOf)) return undefined;
    return (entry) => (entry.field === 'claims' ? replacedIn(entry, measureOf) : entry);
  },
};
