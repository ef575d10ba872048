/** Compares the implementations of an objective in float64 and in 60 digits. */

import type { Objective } from '../../../../src/model/problems/problem.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import { plainKernels } from '../../../../src/numerics/kernels.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../../src/numerics/spaces/space.ts';
import { expectClose } from '../../../support/expectClose.ts';

const A = precise as unknown as Field;
/**
 * Step of central differences with 60 digits: their error is about STEP^2 f'''/6, and 10^-60 |f| / STEP by rounding.
 */
const STEP = 2 ** -64;

/**
 * Asserts that the float64 kernel agrees with the generic implementation, and that the gradient agrees with finite
 * differences.
 *
 * @param x - A point at which the function is differentiable.
 * @param size - An upper bound on the size of its terms.
 */
export function expectAgreement(piece: Objective, x: readonly number[], size: number): void {
  const fast = piece.float64(plainKernels);
  const generic = piece.inArithmetic!(floatField);
  const exact = piece.inArithmetic!(A);
  const floats = Float64Array.from(x);
  const point = x.map(A.of);

  const value = A.toNumber(exact.value(point));
  expectClose(fast.value(floats), value, { scale: size });
  expectClose(floatField.toNumber(generic.value(x as unknown as Scalar[])), value, { scale: size });

  const fastGradient = new Float64Array(piece.dim);
  const exactGradient = x.map(() => A.of(0));
  const genericGradient = new Array<number>(piece.dim).fill(Number.NaN) as unknown as Scalar[];
  fast.gradient(floats, fastGradient);
  generic.gradient(x as unknown as Scalar[], genericGradient);
  exact.gradient(point, exactGradient);
  const slopes = x.map((_, i) => difference(exact, point, i));
  const steepness = Math.max(size, ...slopes.map(Math.abs));
  slopes.forEach((slope, i) => {
    expectClose(A.toNumber(exactGradient[i]), slope, { scale: steepness, ulps: 4 });
    expectClose(fastGradient[i], slope, { scale: steepness });
    expectClose(floatField.toNumber(genericGradient[i]), slope, { scale: steepness });
  });
}

/** Central difference of the i-th coordinate, in 60 digits. */
function difference(f: { value(x: readonly Scalar[]): Scalar }, point: readonly Scalar[], i: number): number {
  const moved = (by: number): Scalar[] => point.map((xj, j) => (j === i ? A.add(xj, A.of(by)) : xj));
  return A.toNumber(A.div(A.sub(f.value(moved(STEP)), f.value(moved(-STEP))), A.of(2 * STEP)));
}
