/** The oracles of a problem as functions of plain arrays, which is how a user's code calls them. */

import { MissingOracleError } from '../../common/errors.ts';
import { hessianTimes } from '../../model/problems/functions/hessian.ts';
import type { Problem } from '../../model/problems/problem.ts';
import { plainKernels } from '../../numerics/kernels.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import { expectDimension } from '../reproduce/problem/penalty.ts';

/**
 * The oracles of a problem that minimizes f + h. A vector has `dimension` entries and is not modified. @experimental
 */
export interface Oracles {
  /** f(x), without h. */
  value(x: ArrayLike<number>): number;
  /** The gradient of f, or a subgradient. */
  gradient(x: ArrayLike<number>): number[];
  /** h(x), or 0 if the problem has no h. */
  penalty(x: ArrayLike<number>): number;
  /** The minimizer of h(u) + |u - x|^2/(2*step). For a feasible set this is the projection, and without h it is x. */
  prox(x: ArrayLike<number>, step: number): number[];
  /** ∇²f(x)*v, by automatic differentiation. It throws an `UnsupportedError` if f is known in float64 only. */
  hessianProduct(x: ArrayLike<number>, v: ArrayLike<number>): number[];
}

export function oraclesOf({ dim, objective, proximal }: Problem): Oracles {
  const f = objective!.float64(plainKernels);
  const entries = (x: ArrayLike<number>): number[] => Array.from(expectDimension(x, dim));
  const scalars = (x: ArrayLike<number>) => entries(x).map(floatField.of);
  return {
    value: (x) => f.value(plainKernels.copyIn(entries(x))),
    gradient(x) {
      const out = plainKernels.floats(dim);
      f.gradient(plainKernels.copyIn(entries(x)), out);
      return [...out];
    },
    penalty: (x) => (proximal ? floatField.toNumber(proximal.value(floatField, scalars(x))) : 0),
    prox(x, step) {
      const out = scalars(x);
      proximal?.prox(floatField, out, floatField.of(step), out);
      return out.map(floatField.toNumber);
    },
    hessianProduct(x, v) {
      if (!objective!.inArithmetic) throw new MissingOracleError('the problem has no Hessian');
      return hessianTimes(floatField, objective!, scalars(x), scalars(v)).map(floatField.toNumber);
    },
  };
}
