/** Helpers for writing a function once for all arithmetics. */

import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field } from '../../../numerics/spaces/space.ts';
import type { FieldFunction, FloatFunction, Objective } from '../problemData.ts';

/**
 * Builds any objective on R^dim from one implementation for all arithmetics, including float64. It is slower than the
 * other building blocks, which have a float64 kernel.
 *
 * @param inArithmetic - Returns f and its gradient in the arithmetic `A`. `gradient` overwrites `out`; `x` and `out`
 *   have length `dim`.
 * @example
 * // f(x) = exp(x), which is its own derivative.
 * generic(1, (A) => ({
 *   value: ([x]) => A.exp(x),
 *   gradient([x], out) {
 *     out[0] = A.exp(x);
 *   },
 * }));
 */
export function generic(dim: number, inArithmetic: (A: Field) => FieldFunction): Objective {
  return { dim, inArithmetic, float64: () => inArithmetic(floatField) as unknown as FloatFunction };
}

/** Caches a value that depends only on the arithmetic, such as data converted to its numbers. */
export function perField<T>(make: (A: Field) => T): (A: Field) => T {
  const cache = new WeakMap<Field, T>();
  return (A) => {
    const cached = cache.get(A);
    if (cached !== undefined) return cached;
    const created = make(A);
    cache.set(A, created);
    return created;
  };
}
