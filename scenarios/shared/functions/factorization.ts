/** The loss of low-rank matrix factorization, a nonconvex test function. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import { dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { FieldFunction, Objective } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';

/**
 * Builds `f(U) = |U*U^T - V*V^T|_F^2/4` for n by `rank` matrices, which are stored row by row. It is nonconvex, and has
 * the minimum 0 at `V*R` for every orthogonal R.
 */
export function factorization(V: readonly number[], rank: number): Objective {
  const size = V.length / rank;
  return generic(V.length, (A: Field): FieldFunction => {
    const row = (U: readonly Scalar[], i: number): readonly Scalar[] =>
      Array.from({ length: rank }, (_, c) => U[i * rank + c]);
    const product = (U: readonly Scalar[]): Scalar[][] =>
      Array.from({ length: size }, (_, i) => Array.from({ length: size }, (_, j) => dot(A, row(U, i), row(U, j))));
    const target = product(V.map(A.of));
    const residual = (U: readonly Scalar[]): Scalar[][] =>
      product(U).map((line, i) => line.map((entry, j) => A.sub(entry, target[i][j])));
    return {
      value: (U) => A.div(dot(A, residual(U).flat(), residual(U).flat()), A.of(4)),
      gradient(U, out) {
        const error = residual(U);
        for (let i = 0; i < size; i++)
          for (let c = 0; c < rank; c++)
            out[i * rank + c] = error[i].reduce((sum, e, j) => A.add(sum, A.mul(e, U[j * rank + c])), A.of(0));
      },
    };
  });
}
