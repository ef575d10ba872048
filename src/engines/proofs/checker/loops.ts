/**
 * What a proof may assume of an inner loop whose length is a symbol, such as
 * `y = x; M times: y = y - eta*g(y); x+ = y`.
 *
 * Such a loop cannot be unrolled. The run forgets the values of the loop's variables instead, and executes one round
 * from there:
 *
 *     first   y = x                the values before the loop
 *     any     y = Y                an unknown vector, which may depend on all draws so far
 *     next    y = Y - eta*g(Y)     one round later, with new draws
 *
 * The iteration then continues from Y. A loop invariant must hold for `first`, and for `next` if it holds for `any`.
 * There Y is the value after some round, and the rest of the iteration is imaginary. The step of the method may then
 * use the invariant for `last`: there Y is the value after the last round, and the further round is imaginary. An
 * imaginary step does no harm, since it always exists, and all that a proof learns about it is true of it.
 */

import { variable } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Statement as Line, UpdateRule } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { type Fraction, reject } from './field.ts';
import { intervalOfSign, type Region } from './region.ts';

export type Round = 'first' | 'any' | 'next' | 'last';

/** In a loop invariant: the number of rounds that are complete. */
export const ROUND = variable('round', 'index', { isInteger: true });

/** The symbols that stand for any integer from 0 on: a number of rounds, and the position of a term in a sum. */
export const COUNTS = ['the round', 'the position of a term'] as const;

export const anyCount = (region: Region, name: (typeof COUNTS)[number]): Fraction =>
  region.symbol(name, [], () => region.newCoordinate(intervalOfSign('nonnegative')));

/**
 * Rejects a rule unless it has one loop, which sets only local vectors, and no condition that an imaginary step could
 * violate.
 */
export function expectSimpleLoop({ statements }: UpdateRule): void {
  const [loop, other] = statements.filter((line) => line.kind === 'repeat');
  if (!loop || other) reject('loop invariants need a method with exactly one loop');
  if (statements.some(({ kind }) => kind === 'choose' || kind === 'suppose'))
    reject('a method with loop invariants cannot have a choice or a condition');
  // A sum could hide a draw that all rounds share, such as a mixing matrix.
  const isSimple = (line: Line): boolean =>
    line.kind === 'assign' &&
    line.target.variable.role === 'local' &&
    line.target.variable.axes.length === 1 &&
    line.target.type.kind === 'vector' &&
    !IR.contains(line.value, ({ op }) => op === 'reduce');
  if (!loop.body.every(isSimple)) reject('a loop with invariants can only set local vectors, without sums');
}

/** Recognizes `sum_{i=1}^{N} a^(N - i)*t_i`, the value of `s = a*s + t_i` after N rounds. Returns a and t_i. */
export function discountedSumOf(sum: ExprOf<'reduce'>): { factor: Expr; term: Expr } | undefined {
  const [first, last, body] = sum.args;
  if (sum.by !== 'sum' || !IR.isLiteral(first, 1) || !IR.isApply(body, 'multiply')) return undefined;
  const [discount, term] = body.args;
  const [factor, age] = IR.isApply(discount, 'power') ? discount.args : [];
  if (!age || !IR.isApply(age, 'subtract') || !IR.isSame(age.args[0], last)) return undefined;
  const isGeometric = IR.isVariable(age.args[1], sum.index) && !IR.mentions(factor, sum.index);
  return isGeometric && !IR.contains(body, ({ op }) => op === 'reduce') ? { factor, term } : undefined;
}
