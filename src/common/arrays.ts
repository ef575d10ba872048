/**
 * Operations on arrays of any length. `Math.max(...values)` and `list.push(...items)` pass each entry as an argument,
 * and overflow the stack at about 100,000 entries. The linter rejects them.
 */

/** Returns the largest value, NaN if one is NaN, and -Infinity if there is none. */
export function maxOf(values: Iterable<number>): number {
  let largest = Number.NEGATIVE_INFINITY;
  for (const value of values) largest = Math.max(largest, value);
  return largest;
}

/** Returns the smallest value, NaN if one is NaN, and Infinity if there is none. */
export function minOf(values: Iterable<number>): number {
  let smallest = Number.POSITIVE_INFINITY;
  for (const value of values) smallest = Math.min(smallest, value);
  return smallest;
}

/** The number of arguments that is safe for any call. */
const BLOCK = 4096;

/** Returns the Euclidean norm, without an overflow of the squares. */
export function hypotOf(values: Iterable<number>): number {
  const all = Array.from(values);
  let norm = 0;
  for (let i = 0; i < all.length; i += BLOCK) norm = Math.hypot(norm, Math.hypot.apply(null, all.slice(i, i + BLOCK)));
  return norm;
}

/** Adds items to the end of a list. */
export function append<T>(list: T[], items: Iterable<NoInfer<T>>): void {
  // The items may be the list itself.
  for (const item of Array.from(items)) list.push(item);
}
