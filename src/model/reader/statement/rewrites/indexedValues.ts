/**
 * Writes f(x_k) for f_k. An index of f usually selects a component or the loss of a round, so this applies only if no
 * formula has such a function, and the theorem does not define f_k itself.
 */

import { proximalFactors } from '../../../../language/check/calls.ts';
import { offsetOf } from '../../../../language/check/targets.ts';
import { type NameNode, type Node, nameNode } from '../../../../language/syntax/ast.ts';
import { callNode } from '../../formulas/nodes.ts';
import { headOf, linksOf } from '../../formulas/relations.ts';
import { linesIn, nodesOf, replacedIn } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

const isIndexed = (node: Node): node is NameNode =>
  node.kind === 'name' && node.name === 'f' && node.subscripts.length === 1 && !node.mark;

/** Returns the f_i of `∇f_i(x)`, and of `prox(eta*f_i, x)`. */
const functionsIn = (node: Node): Node[] => [
  ...('callee' in node ? [node.callee] : []),
  ...(node.kind === 'call' ? proximalFactors(node).map(({ operand }) => operand) : []),
];

const DESCENT = { method: 'x_{k+1} = x_k - ∇f(x_k)/L', assumes: ['convex'] };

export const indexedValues: Rewrite = {
  example: [
    { ...DESCENT, claim: 'f_{k+1} <= f_k' },
    { ...DESCENT, claim: 'f(x_{k+1}) <= f(x_k)' },
  ],
  plan(entries, { iterate, objective, horizon = 'T' }) {
    const nodes = nodesOf(entries);
    const uses = nodes.filter(isIndexed);
    if (uses.length === 0 || !iterate || !objective) return undefined;
    const hasFunctions = nodes.flatMap(functionsIn).some(isIndexed);
    const isDefined = linesIn(entries, 'method', 'where', 'record', 'assumes').some((line) =>
      line.kind === 'suppose'
        ? linksOf(line.condition).some(({ kind, left }) => kind === 'equation' && isIndexed(left))
        : line.kind === 'assign' && headOf(line.target) === 'f',
    );
    const times = ['k', horizon];
    const binders = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder : []));
    const overRun = binders.filter(({ upper }) => upper && times.includes(offsetOf(upper.value)?.symbol ?? ''));
    const symbolOf = ({ subscripts: [index] }: NameNode): string | undefined => offsetOf(index)?.symbol;
    const isInTime = (use: NameNode): boolean =>
      [...times, ...overRun.map(({ variable }) => variable.name)].includes(symbolOf(use) ?? '');
    if (hasFunctions || isDefined || !uses.some(isInTime)) return undefined;
    // Next to f_k, f_0 is the initial value. A label such as that of f_low stays.
    const value = (node: Node): Node | undefined =>
      isIndexed(node) && (isInTime(node) || node.subscripts[0].kind === 'number')
        ? callNode('f', [nameNode('x', node.span, node.subscripts)], node.span)
        : undefined;
    return (entry) => replacedIn(entry, value);
  },
};
