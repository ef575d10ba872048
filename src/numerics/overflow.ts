/**
 * Counts the numbers that were too large for their arithmetic.
 *
 * At t = 2000 the subscript `mod(2^t, n)` is NaN, and so is `mod(t, 0)`. Only the second is a fault of the formula. A
 * search tells them apart by reading the count before and after an evaluation.
 */

let count = 0;

export function noteOverflow(): void {
  count++;
}

/** Returns the number of overflows in this thread. Only the difference of two counts has a meaning. */
export const overflowCount = (): number => count;
