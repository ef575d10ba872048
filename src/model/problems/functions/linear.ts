/** The linear function, as a building block of test problems. */

import type { Objective } from '../problem.ts';
import { dot } from './fieldVectors.ts';

/**
 * Builds `f(x) = <slope, x>`.
 *
 * @param slope - The gradient, of length d, in F/X.
 * @example
 * sumObjective([diagonalQuadratic([1, 4]), linear([1, 0])]).dim; // 2
 */
export function linear(slope: readonly number[]): Objective {
  return {
    dim: slope.length,
    isQuadratic: true,
    float64(kernels) {
      const g = kernels.copyIn(slope);
      return { value: (x) => kernels.dot(g, x), gradient: (_x, out) => out.set(g) };
    },
    inArithmetic(A) {
      const g = slope.map(A.of);
      return {
        value: (x) => dot(A, g, x),
        gradient(_x, out) {
          g.forEach((gi, i) => {
            out[i] = gi;
          });
        },
      };
    },
  };
}
