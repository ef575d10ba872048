/** Weighted sums and means of objectives. */

import { DefinitionError } from '../../../common/errors.ts';
import { clear } from '../../../numerics/kernels.ts';
import { expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';

/**
 * Builds `f = sum_i weights_i*pieces_i/divisor`. The division is done in the arithmetic of the run, since float64
 * cannot represent 1/n.
 *
 * @param pieces - The n objectives, all of the same dimension.
 * @param weights - The n weights. Default: ones.
 * @throws {@link DefinitionError} if there is no piece, the dimensions differ, or the number of weights is not n.
 * @example
 * // Logistic regression with the ridge term 0.1*|x|^2/2.
 * sumObjective([ridges(logistic, [[1, 2]]), diagonalQuadratic([1, 1])], [1, 0.1]).dim; // 2
 */
export function sumObjective(
  pieces: readonly Objective[],
  weights: readonly number[] = pieces.map(() => 1),
  divisor = 1,
): Objective {
  const dimensions = [...new Set(pieces.map((piece) => piece.dim))];
  if (dimensions.length !== 1)
    throw new DefinitionError({
      where: 'sum, pieces',
      expected: 'objectives of one dimension',
      received: dimensions.join(' and ') || 'none',
    });
  expectLength('sum, weights', weights, pieces.length);
  const [dim] = dimensions;
  const precise = pieces.every((piece) => piece.inArithmetic);
  return {
    dim,
    isQuadratic: pieces.every((piece) => piece.isQuadratic),
    float64(kernels) {
      const functions = pieces.map((piece) => piece.float64(kernels));
      const part = kernels.floats(dim);
      return {
        value(x) {
          let total = 0;
          for (let i = 0; i < functions.length; i++) total += weights[i] * functions[i].value(x);
          return total / divisor;
        },
        gradient(x, out) {
          clear(out);
          for (let i = 0; i < functions.length; i++) {
            functions[i].gradient(x, part);
            kernels.addScaled(out, weights[i] / divisor, part);
          }
        },
      };
    },
    inArithmetic: precise
      ? (A) => {
          const functions = pieces.map((piece) => piece.inArithmetic!(A));
          const w = weights.map((weight) => A.div(A.of(weight), A.of(divisor)));
          const part = Array.from({ length: dim }, () => A.of(0));
          return {
            value: (x) => functions.reduce((total, f, i) => A.add(total, A.mul(w[i], f.value(x))), A.of(0)),
            gradient(x, out) {
              out.fill(A.of(0));
              functions.forEach((f, i) => {
                f.gradient(x, part);
                for (let j = 0; j < dim; j++) out[j] = A.add(out[j], A.mul(w[i], part[j]));
              });
            },
          };
        }
      : undefined,
  };
}

/**
 * Builds the mean of objectives, such as the `objective` of a problem from its `components`. The division is done in
 * the arithmetic of the run.
 *
 * @throws {@link DefinitionError} if there is no piece, or the dimensions differ.
 * @example
 * meanObjective([diagonalQuadratic([1], [-1]), diagonalQuadratic([1], [1])]).dim; // 1
 */
export function meanObjective(pieces: readonly Objective[]): Objective {
  const total = sumObjective(pieces);
  return {
    ...sumObjective(
      pieces,
      pieces.map(() => 1 / pieces.length),
    ),
    inArithmetic:
      total.inArithmetic &&
      ((A) => {
        const { value, gradient } = total.inArithmetic!(A);
        const count = A.of(pieces.length);
        return {
          value: (x) => A.div(value(x), count),
          gradient(x, out) {
            gradient(x, out);
            for (let j = 0; j < out.length; j++) out[j] = A.div(out[j], count);
          },
        };
      }),
  };
}
