/** The inner product of plain arrays. */

/**
 * Computes the inner product of two vectors of the same length, adding the terms in order.
 *
 * @experimental
 * @example
 * dot([1, 2], [3, 4]); // 11
 */
export function dot(x: readonly number[], y: readonly number[]): number {
  let total = 0;
  for (let j = 0; j < x.length; j++) total += x[j] * y[j];
  return total;
}
