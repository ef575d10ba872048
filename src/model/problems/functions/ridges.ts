/** Builds objectives from a function of one variable, applied to linear forms or to coordinates. */

import { clear } from '../../../numerics/kernels.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { countColumns, expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';
import { type Link, square } from './links.ts';

/**
 * Builds the sum of ridge functions `f(x) = sum_i weight_i*link(<a_i, x> - b_i)`, such as least squares or logistic
 * regression. If the link is c-smooth and no weight is negative, f has the smoothness constant
 * `c*largestCurvature(rows, weights)`.
 *
 * @param rows - The n vectors `a_i`, each of length d, in 1/X.
 * @param offsets - The n numbers `b_i`. Default: zeros.
 * @param weights - The n weights, in F. Default: ones.
 * @throws {@link DefinitionError} if there is no row, or the lengths do not agree.
 * @example
 * ridges(logistic, [[1, 2], [-1, 0]]).dim; // 2
 */
export function ridges(
  link: Link,
  rows: readonly (readonly number[])[],
  offsets: readonly number[] = rows.map(() => 0),
  weights: readonly number[] = rows.map(() => 1),
): Objective {
  const dim = countColumns('ridges, rows', rows);
  expectLength('ridges, offsets', offsets, rows.length);
  expectLength('ridges, weights', weights, rows.length);
  return {
    dim,
    isQuadratic: link === square,
    ridges: { link, rows, offsets, weights },
    float64(kernels) {
      const { value, slope } = link;
      const matrix = kernels.floats(rows.length * dim);
      for (let i = 0; i < rows.length; i++) matrix.set(rows[i], i * dim);
      const b = kernels.copyIn(offsets);
      const products = kernels.floats(rows.length);
      return {
        value(x) {
          kernels.products(matrix, x, products);
          let sum = 0;
          for (let i = 0; i < b.length; i++) sum += weights[i] * value(products[i] - b[i]);
          return sum;
        },
        gradient(x, out) {
          kernels.products(matrix, x, products);
          for (let i = 0; i < b.length; i++) products[i] = weights[i] * slope(products[i] - b[i]);
          clear(out);
          kernels.addCombination(out, matrix, products);
        },
      };
    },
    inArithmetic(A) {
      const { value, slope } = link.inArithmetic(A);
      const exact = rows.map((row, i) => ({ row: row.map(A.of), offset: A.of(offsets[i]), weight: A.of(weights[i]) }));
      type Ridge = (typeof exact)[number];
      const argument = ({ row, offset }: Ridge, x: readonly Scalar[]): Scalar =>
        row.reduce((sum, a, j) => A.add(sum, A.mul(a, x[j])), A.neg(offset));
      return {
        value: (x) => exact.reduce((sum, ridge) => A.add(sum, A.mul(ridge.weight, value(argument(ridge, x)))), A.of(0)),
        gradient(x, out) {
          out.fill(A.of(0));
          for (const ridge of exact) {
            const factor = A.mul(ridge.weight, slope(argument(ridge, x)));
            for (let j = 0; j < dim; j++) out[j] = A.add(out[j], A.mul(factor, ridge.row[j]));
          }
        },
      };
    },
  };
}

/**
 * Builds `f(x) = sum_i weights_i*link(x_i)`. If the link is c-smooth, f has the smoothness constant
 * `c*max_i |weights_i|`.
 *
 * @param weights - One weight for each of the d coordinates.
 * @example
 * separable(huberLink(0.5), [1, 10]).dim; // 2
 */
export function separable(link: Link, weights: readonly number[]): Objective {
  const gradient = (x: Float64Array, out: Float64Array): void => {
    for (let i = 0; i < weights.length; i++) out[i] = weights[i] * link.slope(x[i]);
  };
  return {
    dim: weights.length,
    float64: (kernels) => ({
      value(x) {
        let sum = 0;
        for (let i = 0; i < weights.length; i++) sum += weights[i] * link.value(x[i]);
        return sum;
      },
      gradient: link.loop?.bind(kernels, weights, link.loop.numbers, gradient) ?? gradient,
    }),
    inArithmetic(A) {
      const { value, slope } = link.inArithmetic(A);
      const w = weights.map(A.of);
      return {
        value: (x) => w.reduce((sum, wi, i) => A.add(sum, A.mul(wi, value(x[i]))), A.of(0)),
        gradient(x, out) {
          for (let i = 0; i < w.length; i++) out[i] = A.mul(w[i], slope(x[i]));
        },
      };
    },
  };
}
