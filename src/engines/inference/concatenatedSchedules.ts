/** Builds step-size schedules for gradient descent by concatenating shorter ones. */

const sumOf = (steps: readonly number[]): number => steps.reduce((sum, step) => sum + step, 0);

/**
 * Returns a schedule for each length up to `most`. It is the concatenation of two shorter schedules and one step
 * between them that has the largest sum.
 *
 * @param between - Computes the step in the middle from the sums of the two parts.
 * @param firsts - The schedules to use as the first part, by length. By default they are the results themselves.
 */
function joined(
  most: number,
  between: (a: number, b: number) => number,
  firsts?: readonly (readonly number[])[],
): (readonly number[])[] {
  const all: (readonly number[])[] = [[]];
  for (let length = 1; length <= most; length++) {
    const joins = all.map((last) => {
      const first = (firsts ?? all)[length - 1 - last.length];
      return [...first, between(sumOf(first), sumOf(last)), ...last];
    });
    all.push(joins.reduce((best, join) => (sumOf(join) > sumOf(best) ? join : best)));
  }
  return all;
}

/**
 * Returns the best known schedule for the optimality gap of gradient descent on smooth convex functions, in units of
 * 1/L. It guarantees L*D^2/(4*s + 2), where s is the sum of the steps. Reversed, it is the best known one for the
 * gradient norm.
 *
 * @see Grimmer, Shu and Wang (2024), Composing optimized stepsize schedules for gradient descent.
 * @see Zhang and Jiang (2024), Accelerated gradient descent by concatenation of stepsize schedules.
 */
export function joinedSchedule(length: number): readonly number[] {
  const within = joined(length, (a, b) => (Math.sqrt((a + b + 2) ** 2 + 4 * (a + 1) * (b + 1)) - a - b) / 2);
  return joined(length, (a, b) => (3 - 2 * b + Math.sqrt((2 * b + 1) * (2 * b + 8 * a + 9))) / 4, within)[length];
}
