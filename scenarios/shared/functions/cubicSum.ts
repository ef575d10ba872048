/** A separable function with a Lipschitz Hessian, for testing second-order methods. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import { regularizedStep } from '../../../src/model/problems/functions/cubic.ts';
import type { Objective, Problem } from '../../../src/model/problems/problem.ts';

/**
 * Builds `f(x) = sum_i (curvatures_i/2*x_i^2 + cubic/6*|x_i|^3)`. Its Hessian is Lipschitz with the constant `|cubic|`.
 */
export function cubicSum(curvatures: readonly number[], cubic: number): Objective {
  return generic(curvatures.length, (A) => {
    const mu = curvatures.map(A.of);
    const c = A.of(cubic);
    return {
      value: (x) =>
        x.reduce((sum, xi, i) => {
          const coefficient = A.add(A.div(mu[i], A.of(2)), A.div(A.mul(c, A.abs(xi)), A.of(6)));
          return A.add(sum, A.mul(coefficient, A.mul(xi, xi)));
        }, A.of(0)),
      gradient(x, out) {
        for (let i = 0; i < mu.length; i++) {
          const coefficient = A.add(mu[i], A.div(A.mul(c, A.abs(x[i])), A.of(2)));
          out[i] = A.mul(coefficient, x[i]);
        }
      },
    };
  });
}

/** Builds the Newton oracle (a solve with the Hessian) of {@link cubicSum}. */
export function cubicSumNewton(curvatures: readonly number[], cubic: number): Problem['newton'] {
  return (A, x, g, out) => {
    for (let i = 0; i < curvatures.length; i++)
      out[i] = A.div(g[i], A.add(A.of(curvatures[i]), A.mul(A.of(cubic), A.abs(x[i]))));
  };
}

/** Builds the oracle for the cubic-regularized Newton step of {@link cubicSum}. */
export function cubicSumStep(curvatures: readonly number[], cubic: number): Problem['cubicStep'] {
  return (A, x, g, M, out) => {
    const hessian = curvatures.map((mu, i) => A.add(A.of(mu), A.mul(A.of(cubic), A.abs(x[i]))));
    regularizedStep(A, hessian, g, M, out);
  };
}
