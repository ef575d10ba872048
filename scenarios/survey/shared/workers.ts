/** Two methods with unequal workers: asynchronous SGD with a slow one, and GRAWA with a noisy one. */
import { addScaled, mean, norm, type RealVector, sum, tabulate } from 'boundlab/math';

/**
 * Runs asynchronous SGD on |x| from 1, and returns the mean gap.
 *
 * @param arrivals - For each iteration, the index of the worker that returns a gradient.
 */
export function asynchronousMeanGap(arrivals: readonly number[], eta: number, noise: () => number): number {
  const received: number[] = [];
  let x = 1;
  let total = 0;
  for (const worker of arrivals) {
    total += Math.abs(x);
    x -= eta * (Math.sign(received[worker] ?? 1) + noise());
    received[worker] = x;
  }
  return total / arrivals.length;
}

/** Workers on the quadratic sum_j curvatures_j x_j^2/2. */
export interface GrawaSetting {
  readonly curvatures: RealVector;
  readonly start: RealVector;
  /** For each worker, draws one coordinate of its gradient noise. */
  readonly noises: readonly (() => number)[];
  readonly eta: number;
  readonly alpha: number;
}

/** Yields after each iteration the gradient norm of the center, and the mean inverse gradient norm of the workers. */
export function* grawaGradients(
  { curvatures, start, noises, eta, alpha }: GrawaSetting,
  weighting: 'inverse gradient' | 'equal',
): Generator<{ center: number; meanInverse: number }, never> {
  const gradientNorm = (x: RealVector): number => norm(x.map((xj, j) => curvatures[j] * xj));
  let workers = noises.map(() => start);
  let center = start;
  for (;;) {
    workers = workers.map((x, i) =>
      x.map((xj, j) => xj - eta * (curvatures[j] * xj + noises[i]()) - alpha * (xj - center[j])),
    );
    const inverses = workers.map((x) => 1 / gradientNorm(x));
    const weights = weighting === 'equal' ? workers.map(() => 1) : inverses;
    center = tabulate(start.length, () => 0);
    for (const [i, x] of workers.entries()) center = addScaled(center, weights[i] / sum(weights), x);
    yield { center: gradientNorm(center), meanInverse: mean(inverses) };
  }
}
