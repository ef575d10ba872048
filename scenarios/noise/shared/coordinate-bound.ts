/**
 * Computes the constant Ginf, a bound on the maximum norm of the stochastic gradients, which theorems on Adam and
 * AdaGrad use.
 */

import { roundedUp } from 'boundlab/functions';
import type { Problem as ProblemWithFacts } from '../../../src/model/problems/problem.ts';
import { lipschitzOf } from '../../shared/functions/noiseBounds.ts';

/**
 * Bounds every coordinate of the gradient plus noise. If the problem gives no `largestPartial`, its Lipschitz constant
 * bounds the partial derivatives. Without either, there is no such constant.
 *
 * @param noiseBound - An almost sure bound on each coordinate of the noise.
 */
export function coordinateBound(problem: ProblemWithFacts, noiseBound: number): Record<string, number> {
  const partial = problem.extraConstants?.largestPartial ?? lipschitzOf(problem);
  if (!Number.isFinite(partial)) return {};
  return { Ginf: noiseBound === 0 ? partial : roundedUp(partial + noiseBound) };
}
