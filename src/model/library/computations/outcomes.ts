/** Exact expectations by enumeration and quadrature. */

import { countWork } from '../../../common/work.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import { tabulate } from './vectors.ts';

const WORK_PER_ENTRY = 10;
/** The largest number of sequences that {@link outcomesOrSample} lists. */
const MAX_OUTCOMES = 1024;

/**
 * Lists all `options.length^n` sequences of n options. The first position varies fastest. Inside a check, a list that
 * exceeds the budget of work aborts the run; {@link outcomesOrSample} avoids that.
 *
 * @experimental
 * @example
 * outcomes([0, 1], 2); // [[0, 0], [1, 0], [0, 1], [1, 1]]
 */
export function outcomes<T>(options: readonly T[], n: number): T[][] {
  // Counting first lets a budget abort the enumeration before it fills the memory.
  countWork(Math.min(2 ** 40, WORK_PER_ENTRY * n * pow(options.length, n)));
  return tabulate(pow(options.length, n), (code) =>
    tabulate(n, (i) => options[Math.floor(code / pow(options.length, i)) % options.length]),
  );
}

/**
 * Lists all sequences of n options if there are few, and otherwise one uniformly random sequence. In both cases, a mean
 * over the list is an unbiased estimate of the expectation.
 *
 * @experimental
 * @param limit - The largest number of sequences to list. Default 1024.
 * @example
 * computation({
 *   estimates: ['distance'],
 *   run: (_, { number, random }) => ({
 *     distance: mean(outcomesOrSample([1, -1], number('T'), random).map((steps) => Math.abs(sum(steps)))),
 *   }),
 * });
 */
export function outcomesOrSample<T>(options: readonly T[], n: number, random: Stream, limit = MAX_OUTCOMES): T[][] {
  if (pow(options.length, n) <= limit) return outcomes(options, n);
  countWork(WORK_PER_ENTRY * n);
  return [tabulate(n, () => options[random.index(options.length)])];
}

/**
 * Computes the expectation of f over n independent uniform signs, by enumerating all `2^n` cases.
 *
 * @experimental
 * @example
 * rademacherExpectation(2, ([a, b]) => Math.abs(a + b)); // 1
 */
export function rademacherExpectation(n: number, f: (signs: readonly number[]) => number): number {
  return outcomes([1, -1], n).reduce((total, signs) => total + f(signs), 0) / pow(2, n);
}

/** The three-point Gauss-Hermite rule, which matches the moments of the normal distribution up to the fifth. */
const NORMAL = [
  [0, 2 / 3],
  [Math.sqrt(3), 1 / 6],
  [-Math.sqrt(3), 1 / 6],
] as const;

/**
 * Computes the expectation of f over n independent standard normal variables by quadrature. It is exact if f is a
 * polynomial of degree at most five in each variable.
 *
 * @experimental
 * @example
 * gaussianExpectation(2, ([a, b]) => (a + b) ** 2); // 2
 */
export const gaussianExpectation = (n: number, f: (normals: readonly number[]) => number): number =>
  outcomes(NORMAL, n).reduce(
    (total, some) => total + some.reduce((probability, [, p]) => probability * p, 1) * f(some.map(([z]) => z)),
    0,
  );
