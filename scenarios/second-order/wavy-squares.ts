/** A non-convex PL function with the oracle of cubic regularization. */

import { scenario } from 'boundlab/define';
import {
  type Field,
  list,
  positive,
  real,
  record,
  type Scalar,
  safelyAbove,
  safelyBelow,
  separable,
} from 'boundlab/functions';
import { regularizedStep, smallest } from 'boundlab/internal';
import { WAVY_MU, wavySquare } from '../shared/functions/links.ts';

/**
 * The non-convex PL function `f(x) = sum_i weights_i*(x_i^2 + 3*sin(x_i)^2)`. Its Hessian is diagonal with the entries
 * `weights_i*(2 + 6*cos(2*x_i))`, and so is Lipschitz with 12 times the largest weight.
 * @experimental
 */
export const wavySquares = scenario({
  title: 'Non-convex PL function with known curvature',
  formula: 'f(x) = sum_i weights_i*(x_i^2 + 3*sin(x_i)^2)',
  satisfies: ['pl(mu)', 'minimizer', 'hessian-lipschitz(M)', 'regularizable'],
  onlyFor: [['pl'], ['regularizable']],
  instance: record({ weights: list('d', positive(0.1, 10)), start: list('d', real(-10, 10)) }, { d: [1, 3] }),

  build({ weights, start }) {
    const curvatures = (A: Field, x: readonly Scalar[]): Scalar[] =>
      weights.map((weight, i) => {
        const wave = A.mul(A.of(6), A.cos(A.mul(A.of(2), x[i])));
        return A.mul(A.of(weight), A.add(A.of(2), wave));
      });
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: separable(wavySquare, weights),
      leastCurvature: (A, x) => smallest(A, curvatures(A, x)),
      cubicStep: (A, x, g, M, out) => regularizedStep(A, curvatures(A, x), g, M, out),
      constants: { mu: safelyBelow(WAVY_MU * Math.min(...weights)), M: safelyAbove(12 * Math.max(...weights)) },
    };
  },
});
