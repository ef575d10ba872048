import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import type { MethodContext, Schedule, Step } from '../../simulation/method.js';

/** Parameters of steps that keep the direction of an averaged gradient, but not its length. */
export const directedParameters = {
  eta: ['schedule', 'eta'],
  /** Share of the past in the average. */
  beta: ['scalar', '0'],
  /** Decoupled weight decay, in 1/X. */
  lambda: ['scalar', '0'],
} as const;

interface Directed {
  readonly eta: Schedule;
  readonly beta: Scalar;
  readonly lambda: Scalar;
}

/**
 * x_{k+1} = (1 - eta_k lambda) x_k + eta_k s(m_k) with m_k = beta m_{k-1} + (1 - beta) g_k, of stochastic gradients.
 *
 * @param before  what m is before the first step: 0, as implementations have it, or g_0, as theorems do
 * @param direct  m becomes s(m), a direction of descent
 */
export function directionalMethod(
  { space, oracle, streams }: MethodContext,
  { eta: stepSize, beta, lambda }: Directed,
  before: 'zero' | 'gradient',
  direct: (m: Vector) => void,
): Step {
  const { scalar } = space;
  const stream = streams.of('sample');
  const [grad, mean, direction] = [space.zeros(), space.zeros(), space.zeros()];
  const one = scalar.of(1);
  const share = scalar.sub(one, beta);
  return (x, k) => {
    oracle.sample(x, grad, stream);
    if (k === 0 && before === 'gradient') space.copy(mean, grad);
    else space.mix(mean, beta, grad, share);
    space.copy(direction, mean);
    direct(direction);
    const eta = stepSize(k);
    space.mix(x, scalar.sub(one, scalar.mul(eta, lambda)), direction, eta);
  };
}
