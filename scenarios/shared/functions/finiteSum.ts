/** Builds finite sums with a known minimizer. */

import type { Constants, ScenarioProblem } from '../../../src/model/problems/declaredFacts.ts';
import { linear } from '../../../src/model/problems/functions/linear.ts';
import { shifted } from '../../../src/model/problems/functions/shifted.ts';
import { meanObjective, sumObjective } from '../../../src/model/problems/functions/sum.ts';
import type { Objective, Proximal } from '../../../src/model/problems/problem.ts';

/**
 * Builds a finite sum with a planted minimizer: `f(x) = mean_i (piece_i(x - x*) + <t_i, x - x*>)`, where the `t_i` are
 * the `linearTerms`. The pieces must be convex, with the value and gradient 0 at 0. If the `t_i` sum to exactly 0, then
 * x* is a minimizer, the minimum is 0, and the gradient variance there is `mean_i |t_i|^2`.
 */
export function planted(
  pieces: readonly Objective[],
  { minimizer, start, linearTerms, proximal }: PlantedAt,
  constants: Constants,
): ScenarioProblem {
  const components = pieces.map((piece, i) => {
    const linearTerm = linearTerms?.[i];
    return shifted(linearTerm ? sumObjective([piece, linear(linearTerm)]) : piece, minimizer);
  });
  return {
    dim: start.length,
    start,
    minimizer,
    minimum: 0,
    proximal,
    objective: meanObjective(components),
    components,
    constants,
  };
}

interface PlantedAt {
  readonly minimizer: readonly number[];
  readonly start: readonly number[];
  readonly linearTerms?: readonly (readonly number[])[];
  readonly proximal?: Proximal;
}

/** Returns the cyclic differences `t_i - t_{i+1}` of vectors. They sum to 0, exactly so for small integers. */
export function cancelling(linearTerms: readonly (readonly number[])[]): number[][] {
  return linearTerms.map((linearTerm, i) => linearTerm.map((t, j) => t - linearTerms[(i + 1) % linearTerms.length][j]));
}

/** Computes the mean squared norm of vectors. */
export function meanSquare(vectors: readonly (readonly number[])[]): number {
  return vectors.flat().reduce((total, x) => total + x * x, 0) / vectors.length;
}

/** Returns the largest squared norm. */
export const largestSquare = (vectors: readonly (readonly number[])[]): number =>
  Math.max(...vectors.map((vector) => meanSquare([vector])));
