/** The common iteration of methods that normalize their momentum, such as sign descent and Muon. */

import type { Scalar, Vector } from '../../../numerics/spaces/space.js';
import type { MethodContext, Schedule, Step } from '../../definitions/methodContext.js';

/** The parameters of {@link directionalMethod}: the step length `eta`, the momentum `beta` and the weight decay `lambda`. */
export const directedParameters = {
  eta: ['schedule', 'eta'],
  /** The weight of the old momentum in the moving average. */
  beta: ['scalar', '0'],
  /** Decoupled weight decay. Its unit is an inverse distance, since eta is a length. */
  lambda: ['scalar', '0'],
} as const;

interface Directed {
  readonly eta: Schedule;
  readonly beta: Scalar;
  readonly lambda: Scalar;
}

/**
 * Builds the step function of a method that keeps only the direction of its momentum: `m+ = beta*m + (1 - beta)*g(x)` and
 * `x+ = (1 - eta*lambda)*x + eta*s(m+)`.
 *
 * @param initialMomentum - The initial momentum: zero, as in implementations, or the first gradient, as in theorems.
 * @param direct - Overwrites m with the descent direction s(m).
 */
export function directionalMethod(
  { space, oracle, streams }: MethodContext,
  { eta: stepSize, beta, lambda }: Directed,
  initialMomentum: 'zero' | 'gradient',
  direct: (m: Vector) => void,
): Step {
  const { scalar } = space;
  const stream = streams.of('sample');
  const grad = space.zeros();
  const mean = space.zeros();
  const direction = space.zeros();
  const one = scalar.of(1);
  const gradientWeight = scalar.sub(one, beta);
  return (x, k) => {
    oracle.sample(x, grad, stream);
    if (k === 0 && initialMomentum === 'gradient') space.copy(mean, grad);
    else space.mix(mean, beta, grad, gradientWeight);
    space.copy(direction, mean);
    direct(direction);
    const eta = stepSize(k);
    space.mix(x, scalar.sub(one, scalar.mul(eta, lambda)), direction, eta);
  };
}
