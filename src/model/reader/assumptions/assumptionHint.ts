/** The help for a formula that is refused as an assumption. */

import type { Notation } from '../../../language/ir/nodes.ts';
import { allNodes, bareName, type Node } from '../../../language/syntax/ast.ts';
import { isLatex } from '../../../language/syntax/lexer.ts';
import { type Help, replacing, spanText } from '../../../language/syntax/source.ts';
import { type Relation, sidesOf } from '../formulas/relations.ts';
import { symbolOf } from '../formulas/scalars.ts';
import { isMoment } from './closedFormula.ts';

const SUPPORTED =
  'An assumption is a property such as smooth(L) or lipschitz(G)@h, or a formula for all x and y. A condition on one iteration follows the claim, after "when".';

export function helpWithAssumption(relation: Relation, notation: Notation): Help {
  const hasMoment = sidesOf(relation).some((side) => allNodes(side).some(isMoment));
  const maximum = hasMoment ? undefined : asMaximum(relation, notation);
  return [SUPPORTED, maximum && replacing(relation.span, maximum, 'for a bound on the run alone')];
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
