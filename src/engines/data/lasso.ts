/** Rewrites a linear model with an l1 penalty in coordinates in which all columns have the same length. */

import { l1Norm } from '../../model/problems/functions/l1Norm.ts';
import type { Problem, Proximal } from '../../model/problems/problem.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Scalar } from '../../numerics/spaces/space.ts';
import type { LinearModel } from './model.ts';

const floats = (x: readonly Scalar[]): Float64Array => x as unknown as Float64Array;
const scalars = (x: Float64Array): Scalar[] => x as unknown as Scalar[];

/**
 * Returns the problem in u_j = s_j x_j, where s_j^2 bounds the curvature along x_j, and the map from u to x. Rare words
 * have short columns, so a gradient method on text needs many times fewer iterations in u. It works in float64 only.
 */
export function equilibrate(
  { matrix, weights, loss, ridge }: LinearModel,
  { objective, dim }: Problem,
  l1: number,
): { problem: Problem; toPoint(u: readonly number[]): number[] } {
  const scales = matrix
    .columnSizes(weights, 2)
    .map((sum) => Math.sqrt((loss.maxCurvature * sum) / matrix.rows + ridge) || 1);
  const buffer = new Float64Array(dim);
  function unscale(u: ArrayLike<number>, out: Float64Array = buffer): Float64Array {
    for (let j = 0; j < dim; j++) out[j] = u[j] / scales[j];
    return out;
  }
  const penalty = l1Norm(l1);
  const proximal: Proximal = {
    value: (_, u) => penalty.value(floatField, scalars(unscale(floats(u)))),
    prox(_, u, step, out) {
      // The threshold of u_j is that of s_j u_j divided by s_j.
      for (let j = 0; j < dim; j++) buffer[j] = scales[j] * floats(u)[j];
      penalty.prox(floatField, scalars(buffer), step, scalars(buffer));
      unscale(buffer, floats(out));
    },
  };
  const float64: NonNullable<typeof objective>['float64'] = (kernels) => {
    const f = objective!.float64(kernels);
    return {
      value: (u) => f.value(unscale(u)),
      gradient(u, out) {
        f.gradient(unscale(u), out);
        unscale(out, out);
      },
    };
  };
  return {
    problem: { dim, start: new Array<number>(dim).fill(0), objective: { dim, float64 }, proximal, facts: {} },
    toPoint: (u) => [...unscale(u)],
  };
}
