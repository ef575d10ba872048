/** The constant function, as a building block of test problems. */

import type { Objective } from '../../../src/model/problems/problem.ts';

/** Builds the constant function `f(x) = level` on R^dim. */
export function constant(dim: number, level: number): Objective {
  return {
    dim,
    float64: () => ({ value: () => level, gradient: (_x, out) => out.fill(0) }),
    inArithmetic: (A) => ({ value: () => A.of(level), gradient: (_x, out) => out.fill(A.of(0)) }),
  };
}
