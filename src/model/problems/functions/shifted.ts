/** Translates an objective. */

import { expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';

/**
 * Builds `f(x) = piece(x - center)`, which moves the minimizer exactly in every arithmetic.
 *
 * @param center - The shift, of length `piece.dim`, in X.
 * @throws {@link DefinitionError} if it has another length.
 * @example
 * shifted(separable(cosine, [1, 1]), [3, -1]).dim; // 2
 */
export function shifted(piece: Objective, center: readonly number[]): Objective {
  expectLength('shifted, center', center, piece.dim);
  if (center.every((c) => c === 0)) return piece;
  const { dim, inArithmetic } = piece;
  return {
    dim,
    isQuadratic: piece.isQuadratic,
    float64(kernels) {
      const f = piece.float64(kernels);
      const c = kernels.copyIn(center);
      const inner = kernels.floats(dim);
      const from = (x: Float64Array): Float64Array => {
        for (let i = 0; i < dim; i++) inner[i] = x[i] - c[i];
        return inner;
      };
      return { value: (x) => f.value(from(x)), gradient: (x, out) => f.gradient(from(x), out) };
    },
    inArithmetic:
      inArithmetic &&
      ((A) => {
        const f = inArithmetic(A);
        const c = center.map(A.of);
        return {
          value: (x) => f.value(c.map((ci, i) => A.sub(x[i], ci))),
          gradient: (x, out) =>
            f.gradient(
              c.map((ci, i) => A.sub(x[i], ci)),
              out,
            ),
        };
      }),
  };
}
