import type { Objective } from '../problem.js';

/** f(x) = level: the residual that no fit removes. */
export function constant(dim: number, level: number): Objective {
  return {
    dim,
    float64: () => ({ value: () => level, gradient: (_x, out) => out.fill(0) }),
    over: (A) => ({ value: () => A.of(level), gradient: (_x, out) => out.fill(A.of(0)) }),
  };
}
