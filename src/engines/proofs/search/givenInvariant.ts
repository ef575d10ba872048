/** Turns the user's invariant into templates, for which the search only has to find the multipliers. */

import { apply, COUNTER, literal } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { parseIn } from '../checker/obligation.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { printerOf } from '../notation.ts';
import { distinct, isGeometric, type Template } from './templates.ts';

/** Lists the parts of a formula that are not inside a sum or a minimum over iterations. */
const currentParts = (expr: Expr): Expr[] =>
  expr.op === 'reduce' && expr.index.sort === 'iteration' ? [] : [expr, ...expr.args.flatMap(currentParts)];

/**
 * Lists the templates whose one term is the slack of an invariant.
 *
 * @param templates - The templates for the claim, from which the first iterations of the induction are taken.
 * @param isSquared - Whether the invariant compares norms, so that its squares are compared.
 */
export function withInvariant(
  statement: ProofStatement,
  templates: readonly Template[],
  invariant: string,
  isSquared: boolean,
): Template[] {
  const print = printerOf(statement);
  const comparison = parseIn(statement, invariant);
  const square = (expr: Expr): Expr => (isSquared ? apply('power', [expr, literal(2)]) : expr);
  const sides = IR.isApply(comparison, '>=') ? comparison.args.toReversed() : comparison.args;
  const terms = [print(apply('subtract', sides.map(square)))];
  const parts = currentParts(comparison).filter((part) => IR.mentions(part, COUNTER));
  const pointsOf = (calls: readonly Expr[]): Expr[] => distinct(calls.map(({ args }) => args[0]));
  const tracked = pointsOf(parts.filter((part) => IR.isQuery(part, 'value', 'gradient', 'operator')));
  const powers = distinct(parts.filter(isGeometric)).map(square);
  // An invariant such as 2^k*V <= V_0 does not contract, although it has a power.
  const rates = [...powers, undefined];
  const starts = new Map(
    templates.flatMap((known) => (known.terms.length > 0 ? [[JSON.stringify(known.part), known]] : [])),
  );
  return [...starts.values()].flatMap(({ part, within }) =>
    rates.flatMap((power) =>
      [false, true].map((usesGradients) => ({
        part,
        within,
        terms,
        tracked,
        usesGradients,
        isAuxiliary: true,
        invariant,
        power,
      })),
    ),
  );
}
