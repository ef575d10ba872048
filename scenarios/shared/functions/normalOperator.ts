/** Monotone linear operators that are given by their complex eigenvalues. */

import { maxOf, minOf } from '../../../src/common/arrays.ts';
import { roundedDown, roundedUp } from '../../../src/model/problems/functions/noiseFacts.ts';
import type { Operator } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/** A plane of R^2m on which an operator is multiplication by the complex number real + i imaginary. */
export interface InvariantPlane {
  readonly real: number;
  readonly imaginary: number;
}

/**
 * Builds the operator `A(x) = N*(x - center)`, where N has the block `[[real, -imaginary], [imaginary, real]]` for each
 * plane. Up to a rotation, these are the monotone normal matrices if `real >= 0`.
 */
export function normalOperator(planes: readonly InvariantPlane[], center: readonly number[]): Operator {
  return {
    apply: (A, x, out) =>
      planes.forEach(({ real, imaginary }, j) => multiplied(A, x, out, center, j, [A.of(real), A.of(imaginary)])),
    resolvent(A, x, step, out) {
      planes.forEach(({ real, imaginary }, j) => {
        const a = A.add(A.of(1), A.mul(step, A.of(real)));
        const b = A.mul(step, A.of(imaginary));
        const square = A.add(A.mul(a, a), A.mul(b, b));
        turned(A, x, out, center, j, [A.div(a, square), A.neg(A.div(b, square))]);
      });
    },
  };
}

type Complex = readonly [real: Scalar, imaginary: Scalar];

/** out = by (x - center) in the j-th plane. */
function multiplied(
  A: Field,
  x: readonly Scalar[],
  out: Scalar[],
  center: readonly number[],
  j: number,
  [real, imaginary]: Complex,
): void {
  const u = A.sub(x[2 * j], A.of(center[2 * j]));
  const v = A.sub(x[2 * j + 1], A.of(center[2 * j + 1]));
  out[2 * j] = A.sub(A.mul(real, u), A.mul(imaginary, v));
  out[2 * j + 1] = A.add(A.mul(imaginary, u), A.mul(real, v));
}

/**
 * Multiplies `x - center` by the complex number `by` in plane j, adds the center, and writes these two coordinates into
 * `out`.
 */
export function turned(
  A: Field,
  x: readonly Scalar[],
  out: Scalar[],
  center: readonly number[],
  j: number,
  by: Complex,
): void {
  multiplied(A, x, out, center, j, by);
  for (const i of [2 * j, 2 * j + 1]) out[i] = A.add(out[i], A.of(center[i]));
}

const squared = ({ real, imaginary }: InvariantPlane): number => real * real + imaginary * imaginary;

/** Returns the strong monotonicity constant of a {@link normalOperator}: the smallest real part of an eigenvalue. */
export function leastReal(planes: readonly InvariantPlane[]): number {
  return minOf(planes.map(({ real }) => real));
}

/** Returns the Lipschitz constant of a {@link normalOperator}: the largest modulus of an eigenvalue, rounded up. */
export function largestModulus(planes: readonly InvariantPlane[]): number {
  return roundedUp(Math.sqrt(maxOf(planes.map(squared))));
}

/**
 * Returns the cocoercivity constant of a {@link normalOperator}: the smallest real part of an inverse eigenvalue,
 * rounded down.
 */
export function leastInverse(planes: readonly InvariantPlane[]): number {
  return roundedDown(minOf(planes.map((plane) => plane.real / squared(plane))));
}
