/** Robust phase retrieval, a nonsmooth and weakly convex objective. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import { dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { FieldFunction, Objective } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds the loss of robust phase retrieval, `f(x) = mean_i |<a_i, x>^2 - <a_i, signal>^2|`, with the minimum 0 at plus
 * and minus `signal`. Its weak convexity constant is twice the largest eigenvalue of `mean_i a_i*a_i^T`. The
 * subgradient of the absolute value at 0 is 0.
 *
 * @see Davis and Drusvyatskiy (2019), arXiv:1803.06523.
 */
export function phaseRetrieval(rows: readonly (readonly number[])[], signal: readonly number[]): Objective {
  return generic(signal.length, (A: Field): FieldFunction => {
    const exact = rows.map((row) => row.map(A.of));
    const n = A.of(rows.length);
    const squares = exact.map((a) => A.pow(dot(A, a, signal.map(A.of)), A.of(2)));
    const residual = (i: number, along: Scalar): Scalar => A.sub(A.mul(along, along), squares[i]);
    return {
      value: (x) =>
        A.div(
          exact.reduce((sum, a, i) => A.add(sum, A.abs(residual(i, dot(A, a, x)))), A.of(0)),
          n,
        ),
      gradient(x, out) {
        out.fill(A.of(0));
        exact.forEach((a, i) => {
          const along = dot(A, a, x);
          const side = A.of(Math.sign(A.compare(residual(i, along), A.of(0))));
          const factor = A.div(A.mul(A.mul(A.of(2), side), along), n);
          for (let j = 0; j < out.length; j++) out[j] = A.add(out[j], A.mul(factor, a[j]));
        });
      },
    };
  });
}
