/**
 * Selects the runs in which a recursive inequality has a solution.
 *
 * With `a_k >= 0` and `a_{k+1} <= a_k - a_k^2`, the start a_0 = 2 would need 0 <= a_1 <= -2. No sequence satisfies the
 * hypotheses then, so the claim says nothing about that run.
 */

import { apply, HORIZON, literal, NOWHERE, reference, SCALAR } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { plus } from '../../../language/ir/traverse.ts';

/**
 * The hypotheses are about all k. A run that has no next term soon after its horizon is not the beginning of such a
 * sequence, so this many further terms must exist too.
 */
const ITERATIONS_AFTER_HORIZON = 50;

/**
 * Returns the conditions that no interval of a recursively limited sequence is empty.
 *
 * @param first - The first value of the counter.
 */
export function continuationsOf(variables: readonly Variable[], first: number): Expr[] {
  return variables.flatMap(({ equations }) => {
    const { pattern, value } = equations!.at(-1)!;
    const [bound] = pattern;
    if (value.op !== 'draw' || !value.arbitrary?.recursiveEnd || typeof bound === 'number') return [];
    const [lower, upper] = value.args;
    const last = plus(reference(HORIZON), first + ITERATIONS_AFTER_HORIZON);
    const shortest: Expr = {
      op: 'reduce',
      by: 'min',
      index: bound.index,
      args: [literal(first), last, apply('subtract', [upper, lower])],
      type: SCALAR,
      span: NOWHERE,
    };
    return apply(value.arbitrary.isOpen?.includes(true) ? '>' : '>=', [shortest, literal(0)]);
  });
}
