/** Quadratic objectives with a dense Hessian. */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import { countColumns, expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';
import { generic } from './buildingBlock.ts';

/**
 * Builds `f(x) = <x - center, matrix*(x - center)>/2 + <force, x>`.
 *
 * @param matrix - The Hessian, d by d, in F/X^2. It must be symmetric, which is not checked.
 * @param center - A point, of length d.
 * @param force - The gradient at `center`, of length d, in F/X. Default: 0.
 * @throws {@link DefinitionError} if a length is not d.
 * @example
 * quadraticForm([[2, 1], [1, 2]], [0, 0]).dim; // 2
 */
export function quadraticForm(
  matrix: readonly (readonly number[])[],
  center: readonly number[],
  force?: readonly number[],
): Objective {
  const dim = countColumns('quadraticForm, matrix', matrix);
  expectLength('quadraticForm, matrix', matrix, dim);
  expectLength('quadraticForm, center', center, dim);
  if (force) expectLength('quadraticForm, force', force, dim);
  const objective = generic(dim, (A) => {
    const rows = matrix.map((row) => row.map(A.of));
    const c = center.map(A.of);
    const g = (force ?? center.map(() => 0)).map(A.of);
    const pull = (x: readonly Scalar[], i: number): Scalar => {
      let sum = A.of(0);
      for (let j = 0; j < dim; j++) sum = A.add(sum, A.mul(rows[i][j], A.sub(x[j], c[j])));
      return sum;
    };
    return {
      value(x) {
        let square = A.of(0);
        let linear = A.of(0);
        for (let i = 0; i < dim; i++) {
          square = A.add(square, A.mul(A.sub(x[i], c[i]), pull(x, i)));
          linear = A.add(linear, A.mul(g[i], x[i]));
        }
        return A.add(A.div(square, A.of(2)), linear);
      },
      gradient(x, out) {
        for (let i = 0; i < dim; i++) out[i] = A.add(pull(x, i), g[i]);
      },
    };
  });
  return force ? objective : { ...objective, form: { matrix, center } };
}
