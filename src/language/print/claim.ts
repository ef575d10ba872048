/** Puts the expectation, the probability or the limit of a claim back into its formula. */

import type { CheckedClaim } from '../check/claim.ts';
import { parseFormula } from '../check/formula.ts';
import { apply, literal, NOW, SCALAR } from '../ir/build.ts';
import { operation, symbolic } from '../ir/formula.ts';
import type { Expr } from '../ir/nodes.ts';
import { isApply, isEvent, isLiteral, plus } from '../ir/traverse.ts';

/** @param given - The iteration on which the expectation is conditional. */
const statistic = (name: 'expectation' | 'probability', of: Expr, given: readonly Expr[] = []): Expr => ({
  op: 'statistic',
  statistic: name,
  args: [of, ...given],
  type: of.type,
  span: of.span,
});

/** Returns a claim as one relation. Its condition, a supremum and an asymptotic notation are left to the caller. */
export function claimExpression({ sense, left, relation, right, vectors }: CheckedClaim): Expr {
  const compare = (a: Expr, b: Expr): Expr => apply(relation === '<=>' ? 'iff' : relation, [a, b], SCALAR);
  const [a, b] = vectors ?? [left, right];
  switch (sense.kind) {
    case 'always':
    case 'worstCase':
      return isApply(left, 'tendsTo') && isLiteral(right, 1) ? left : compare(a, b);
    case 'limit':
      return operation('tendsTo', sense.isOfMean ? statistic('expectation', a) : a, b);
    case 'expectation': {
      if (sense.isLeast) return compare(withMeanInside(a), b);
      const given = typeof sense.given === 'object' ? sense.given : undefined;
      const mean = (side: Expr): Expr => statistic('expectation', side, given && [plus(NOW, given.offset)]);
      return compare(mean(a), (given?.isOnRight ?? sense.isOfBothSides) ? mean(b) : b);
    }
    case 'probability': {
      // An event that is compared with 0 or 1 is its own indicator.
      const isIndicator = !sense.over && isEvent(left) && isLiteral(right, relation === '<=' ? 0 : 1);
      if (isIndicator && relation === '<=') return operation('<=', statistic('probability', left), sense.failure);
      const event = isIndicator && relation === '>=' ? left : compare(a, b);
      const likely = sense.over ? forAll(sense.over, event) : event;
      return operation('>=', statistic('probability', likely), operation('subtract', 1, sense.failure));
    }
  }
}

const forAll = (symbol: string, event: Expr): Expr => ({
  op: 'reduce',
  by: 'all',
  index: symbolic(symbol).variable,
  args: [literal(0), parseFormula('Infinity'), event],
  type: SCALAR,
  span: event.span,
});

/** Restores `min_j E[a_j]` from `min_j a_j`. */
export function withMeanInside(side: Expr): Expr {
  if (side.op !== 'reduce') return { ...side, args: side.args.with(0, withMeanInside(side.args[0])) };
  return { ...side, args: side.args.with(2, statistic('expectation', side.args[2])) };
}
