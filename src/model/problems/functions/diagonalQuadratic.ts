/** A quadratic with a diagonal Hessian, as a building block of test problems. */

import { expectLength } from '../expectLength.ts';
import type { Objective } from '../problem.ts';

/**
 * Builds `f(x) = sum_i spectrum_i/2*(x_i - center_i)^2`. Its L is the largest curvature, and its mu the smallest.
 *
 * @param spectrum - The d curvatures, in F/X^2.
 * @param center - The stationary point, of length d. Default: 0.
 * @throws {@link DefinitionError} if the lengths differ.
 * @example
 * diagonalQuadratic([1, 0.1]).dim; // 2
 */
export function diagonalQuadratic(
  spectrum: readonly number[],
  center: readonly number[] = spectrum.map(() => 0),
): Objective {
  expectLength('diagonalQuadratic, center', center, spectrum.length);
  return {
    dim: spectrum.length,
    isQuadratic: true,
    diagonal: { spectrum, center },
    float64(kernels) {
      const lambda = kernels.copyIn(spectrum);
      const c = kernels.copyIn(center);
      return {
        value(x) {
          let sum = 0;
          for (let i = 0; i < lambda.length; i++) sum += lambda[i] * (x[i] - c[i]) * (x[i] - c[i]);
          return sum / 2;
        },
        gradient(x, out) {
          for (let i = 0; i < lambda.length; i++) out[i] = lambda[i] * (x[i] - c[i]);
        },
      };
    },
    inArithmetic(A) {
      const lambda = spectrum.map(A.of);
      const c = center.map(A.of);
      return {
        value: (x) =>
          A.div(
            x.reduce((sum, xi, i) => A.add(sum, A.mul(lambda[i], A.pow(A.sub(xi, c[i]), A.of(2)))), A.of(0)),
            A.of(2),
          ),
        gradient(x, out) {
          for (let i = 0; i < out.length; i++) out[i] = A.mul(lambda[i], A.sub(x[i], c[i]));
        },
      };
    },
  };
}
