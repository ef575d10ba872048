/** Adds a ridge term to a convex loss, so that it has a minimizer, and computes that minimizer. */

import { UnsupportedError } from '../../common/errors.js';
import type { Objective } from '../../model/problems/problem.js';
import { sharedArena } from '../../numerics/arena.js';
import { plainKernels } from '../../numerics/kernels.js';
import type { Classifier } from './classifiers.js';

export const RIDGE = 1e-3;

/**
 * Adds RIDGE/2 |x|^2 within a ball, and continues it linearly outside (Huber's function). The sum stays Lipschitz: its
 * gradients change by at most RIDGE*radius.
 */
export function withRidge({ start, compile }: Classifier, radius: number): Classifier {
  return {
    start,
    compile(kernels) {
      const loss = compile(kernels);
      return (x, batch, gradient) => {
        const value = loss(x, batch, gradient);
        const length = Math.sqrt(kernels.dot(x, x));
        const inside = Math.min(length, radius);
        if (gradient) plainKernels.addScaled(gradient, length > radius ? (RIDGE * radius) / length : RIDGE, x);
        return value + RIDGE * inside * (length - inside / 2);
      };
    },
  };
}

/** At this gradient norm, the distance to the minimizer is below 1e-9, and the gap is far below its rounding error. */
const GRADIENT_NORM = 1e-12;
const MAX_STEPS = 5000;

/** Minimizes an L-smooth loss with the ridge term by Nesterov's method, starting from 0. */
export function minimize({ dim, float64 }: Objective, L: number): { minimizer: number[]; minimum: number } {
  const arena = sharedArena();
  return arena.during(() => {
    const f = float64(arena);
    const x = arena.floats(dim).fill(0);
    const y = arena.floats(dim).fill(0);
    const gradient = arena.floats(dim).fill(0);
    const momentum = (Math.sqrt(L) - Math.sqrt(RIDGE)) / (Math.sqrt(L) + Math.sqrt(RIDGE));
    for (let k = 0; k < MAX_STEPS; k++) {
      f.gradient(y, gradient);
      if (Math.sqrt(arena.dot(gradient, gradient)) <= GRADIENT_NORM) return { minimizer: [...y], minimum: f.value(y) };
      for (let j = 0; j < dim; j++) {
        const next = y[j] - gradient[j] / L;
        y[j] = next + momentum * (next - x[j]);
        x[j] = next;
      }
    }
    throw new UnsupportedError(`the minimizer was not found in ${MAX_STEPS} iterations`);
  });
}
