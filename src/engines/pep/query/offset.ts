/**
 * A performance estimation problem sets f* = 0, which is valid only if adding a constant to f does not change the
 * claim. That holds for `f(x_k) - f* <= c`, but `f(x_k) <= c` would get the same worst case, although it is false for
 * large f*. So the sides are computed a second time with f + 1.
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { contains, isQuery } from '../../../language/ir/traverse.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { Affine, Extreme, type GramScalar, gramField, inside, Root } from '../gram/affine.ts';
import type { ClaimSides } from './claimSides.ts';

const VALUES = ['value', 'componentValue', 'componentMinimum', 'componentAtMinimizer'] as const;

/** Returns the oracle of f + 1. */
export function withOffset(oracle: Oracle): Oracle {
  const raised = VALUES.map((name) => {
    const of = oracle[name] as (...args: unknown[]) => Scalar;
    return [name, { value: (...args: unknown[]) => gramField.add(of(...args), gramField.of(1)) }];
  });
  return Object.create(oracle, { ...Object.fromEntries(raised), minimum: { value: gramField.of(1) } });
}

function constantOf(side: GramScalar): number {
  if (side instanceof Extreme) return maxOf(side.among.map(constantOf));
  if (side instanceof Root) return side.square.constant;
  return side instanceof Affine ? side.constant : Number(side);
}

/**
 * @param sidesWithOffset - Runs the method on f + 1.
 * @throws {@link UnsupportedError} if that changes the claim.
 */
export function expectNoOffset({ measures }: Theorem, sides: ClaimSides, sidesWithOffset: () => ClaimSides): void {
  const formulas = measures.flatMap(({ expression }) => expression ?? []);
  if (!formulas.some((formula) => contains(formula, (part) => isQuery(part, 'value', 'minimum')))) return;
  const raised = sidesWithOffset();
  const changeOf = (side: keyof ClaimSides): number =>
    constantOf(inside(raised[side])) - constantOf(inside(sides[side]));
  const size = 1 + Math.abs(constantOf(inside(raised.left))) + Math.abs(constantOf(inside(raised.right)));
  if (Math.abs(changeOf('left') - changeOf('right')) > 1e-9 * size)
    throw new UnsupportedError('the claim changes if a constant is added to f', 'Write f(x) - f*');
}
