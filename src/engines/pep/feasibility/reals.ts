/** Concrete vectors in any arithmetic. */

import { hypotOf } from '../../../common/arrays.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';

/** A vector of an instance, by its coordinates. */
export type Real = readonly Scalar[];

export const real = (x: Vector): Real => x as unknown as Real;
export const vector = (x: Real): Vector => x as unknown as Vector;

/** Returns x + a*y. */
export function plus(A: Field, x: Real, a: Scalar, y: Real): Real {
  return x.map((xi, i) => A.add(xi, A.mul(a, y[i])));
}

export function lengthOf(A: Field, x: Real): number {
  return hypotOf(x.map(A.toNumber));
}
