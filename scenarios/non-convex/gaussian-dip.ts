import { scenario } from 'boundlab/define';
import { type Field, real, record, type Scalar, separable } from 'boundlab/functions';
import { regularizedStep } from 'boundlab/internal';
import { gaussianDipLink } from '../shared/functions/links.ts';

/** f'' = (1 - x^2) exp(-x^2/2) */
const curvature = (A: Field, x: Scalar): Scalar => {
  const square = A.mul(x, x);
  return A.mul(A.sub(A.of(1), square), A.exp(A.neg(A.div(square, A.of(2)))));
};
/** The largest |f'''| = |x| (3 - x^2) exp(-x^2/2), where x^4 - 6 x^2 + 3 = 0, rounded up. */
const STEEPEST_CURVATURE = 1.3802;

/**
 * `f(x) = 1 - exp(-x^2/2)`, with the minimum 0 at 0, L = 1 and `G = exp(-1/2)`. It is flat far away. It increases with
 * |x|, so its sublevel sets are intervals.
 * @experimental
 */
export const gaussianDip = scenario({
  title: 'Gaussian dip',
  formula: 'f(x) = 1 - exp(-x^2/2)',
  satisfies: [
    'smooth(L)',
    'lipschitz(G)',
    'minimizer',
    'hessian-lipschitz(M)',
    'regularizable',
    'sublevel-radius(R)',
    'nonnegative',
    'bounded-above(F)',
  ],
  instance: record({ start: real(-8, 8) }),

  build({ start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(gaussianDipLink, [1]),
      leastCurvature: (A, [x]) => curvature(A, x),
      cubicStep: (A, [x], g, M, out) => regularizedStep(A, [curvature(A, x)], g, M, out),
      constants: { L: 1, G: Math.exp(-1 / 2), M: STEEPEST_CURVATURE, R: Math.abs(start), F: 1 },
    };
  },
});
