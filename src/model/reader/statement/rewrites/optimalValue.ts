/** Writes f* for `min_x f(x)` in a claim. Only an update rule could otherwise have it. */

import { proximalNames } from '../../../../language/check/calls.ts';
import { bareName, type Node, nameNode, ungrouped } from '../../../../language/syntax/ast.ts';
import { isProjectionCall } from '../../formulas/nodes.ts';
import { nodesOf, replacedIn } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

function optimum(node: Node): Node | undefined {
  if (node.kind !== 'reduce' || node.operator !== 'min') return undefined;
  const { variable, lower, upper, domain } = node.binder;
  const value = ungrouped(node.body);
  const isOfObjective = value.kind === 'call' && bareName(value.callee) === 'f';
  return isOfObjective && !lower && !upper && !domain && value.args.map(bareName).join() === variable.name
    ? { ...nameNode('f', node.span), mark: '*' }
    : undefined;
}

const LOOP = {
  method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}',
  assumes: ['convex'],
};

export const optimalValue: Rewrite = {
  example: [
    { ...LOOP, claim: 'f(x_k) - min_u f(u) <= L*D^2/(8*k + 2)' },
    { ...LOOP, claim: 'f(x_k) - f* <= L*D^2/(8*k + 2)' },
  ],
  plan(entries, { objective }) {
    // With a nonsmooth term or a feasible set, f* is the minimum of another problem.
    const hasOtherPart =
      nodesOf(entries, 'method').some((node) => proximalNames(node).length > 0 || isProjectionCall(node)) ||
      entries.some(({ source }) => /@h|composite|constrained|-set/.test(source.text));
    if (!objective || hasOtherPart || !nodesOf(entries, 'claims').some(optimum)) return undefined;
    return (entry) => (entry.field === 'claims' ? replacedIn(entry, optimum) : entry);
  },
};
