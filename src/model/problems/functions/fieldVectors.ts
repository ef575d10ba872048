/** Operations on vectors that are arrays of scalars in any arithmetic. */

import { innerProduct } from '../../../numerics/spaces/matrices.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';

/** Computes the inner product of two vectors in the arithmetic `A`. */
export const dot = innerProduct;

type Point = readonly Scalar[];

/** Computes `x - y` in the arithmetic `A`. */
export function difference(A: Field, x: Point, y: Point): Scalar[] {
  const off = new Array<Scalar>(x.length);
  for (let i = 0; i < x.length; i++) off[i] = A.sub(x[i], y[i]);
  return off;
}

/** Computes `sum_i weights_i*points_i` in the arithmetic `A`, for weights that are mostly 0. */
export function combination(A: Field, points: readonly Point[], weights: readonly Scalar[]): Scalar[] {
  const zero = A.of(0);
  const sum = new Array<Scalar>(points[0].length).fill(zero);
  points.forEach((y, i) => {
    if (A.compare(weights[i], zero) === 0) return;
    for (let j = 0; j < sum.length; j++) sum[j] = A.add(sum[j], A.mul(weights[i], y[j]));
  });
  return sum;
}
