/**
 * Selects the runs in which a recursive inequality has a solution. Next to `a_k >= 0`, its upper limit may be negative.
 */

import { apply, HORIZON, literal, NOWHERE, reference, SCALAR } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { plus } from '../../../language/ir/traverse.ts';

/** A hypothesis for all k also restricts the terms of a run through the later ones, so these must exist too. */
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
