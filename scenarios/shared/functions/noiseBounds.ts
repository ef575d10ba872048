/** Computes the constants of noise scenarios, rounded in the safe direction. */

import { roundedUp } from '../../../src/model/problems/functions/noiseFacts.ts';
import type { Problem } from '../../../src/model/problems/problem.ts';

/**
 * Returns a number v near `total/parts` such that `parts*v` is exactly representable, so that variances add up in any
 * arithmetic.
 */
export function exactQuotient(total: number, parts: number): number {
  return Number.isInteger(Math.log2(parts)) ? total / parts : Math.fround(total / parts);
}

/** Returns a problem's certified bound on the gradient norm over its feasible set, or infinity if it has none. */
export function lipschitzOf({ facts }: Problem): number {
  return (facts['lipschitz@set'] ?? facts.lipschitz ?? facts['lipschitz@each'])?.[0] ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the constants of `bounded-variance(sigma2)` and `bounded-second-moment(G)` for unbiased additive noise. The
 * second moment is at most sigma2 plus the squared Lipschitz constant of f, which may be infinite.
 */
export function varianceBounds(problem: Problem, sigma2: number) {
  const G = lipschitzOf(problem);
  return { sigma2, G: sigma2 === 0 ? G : roundedUp(Math.hypot(G, Math.sqrt(sigma2))) };
}

/** Returns the constants of `bounded-noise(B)` and `surely-bounded-gradient(Gmax)` for noise of a norm of at most B. */
export function normBounds(problem: Problem, B: number) {
  return { B, Gmax: B === 0 ? lipschitzOf(problem) : roundedUp(lipschitzOf(problem) + B) };
}
