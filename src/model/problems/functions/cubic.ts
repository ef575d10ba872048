/** A separable function with a Lipschitz Hessian, for testing second-order methods. */

import type { Field, Scalar } from '../../../numerics/spaces/space.js';
import type { Objective, Problem } from '../problem.js';
import { generic } from './buildingBlock.js';
import { dot } from './fieldVectors.js';

/** Builds `f(x) = sum_i (curvatures_i/2*x_i^2 + cubic/6*|x_i|^3)`. Its Hessian is Lipschitz with the constant `|cubic|`. */
export function cubicSum(curvatures: readonly number[], cubic: number): Objective {
  return generic(curvatures.length, (A) => {
    const mu = curvatures.map(A.of);
    const c = A.of(cubic);
    return {
      value: (x) =>
        x.reduce((sum, xi, i) => {
          const slope = A.add(A.div(mu[i], A.of(2)), A.div(A.mul(c, A.abs(xi)), A.of(6)));
          return A.add(sum, A.mul(slope, A.mul(xi, xi)));
        }, A.of(0)),
      gradient(x, out) {
        for (let i = 0; i < mu.length; i++) {
          const slope = A.add(mu[i], A.div(A.mul(c, A.abs(x[i])), A.of(2)));
          out[i] = A.mul(slope, x[i]);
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

/** Returns the minimum of a nonempty list in the arithmetic `A`. */
export const smallest = (A: Field, all: readonly Scalar[]): Scalar =>
  all.reduce((a, b) => (A.compare(b, a) < 0 ? b : a));

/**
 * Writes `argmin_d (<g, d> + <d, H*d>/2 + M*|d|^3/6)` into `out`, for the diagonal `hessian` H and M > 0.
 *
 * The solution is `d = -(H + s)^-1*g` with `2*s = M*|d|` and `H + s >= 0`. The function `1/|d(s)| - M/(2*s)` is concave and
 * increasing, so Newton's method approaches its root from the left. If g has no component along the smallest eigenvalue, there
 * may be no root (the hard case), and d gets its remaining length along that eigenvector.
 *
 * @see Nesterov and Polyak (2006), "Cubic regularization of Newton method and its global performance".
 */
export function regularizedStep(
  A: Field,
  hessian: readonly Scalar[],
  g: readonly Scalar[],
  M: Scalar,
  out: Scalar[],
): void {
  const zero = A.of(0);
  const one = A.of(1);
  const two = A.of(2);
  const lowest = smallest(A, hessian);
  /**
   * The shift s is baseShift + extraShift, where baseShift makes H positive semidefinite. Adding it to the eigenvalues
   * first avoids cancellation.
   */
  const baseShift = A.compare(lowest, zero) < 0 ? A.neg(lowest) : zero;
  const isIndefinite = A.compare(baseShift, zero) > 0;
  const curvatures = hessian.map((h) => A.add(h, baseShift));
  const along = isIndefinite ? g.map((gi, i) => (A.compare(hessian[i], lowest) === 0 ? gi : zero)) : g;
  const length = A.sqrt(dot(A, along, along));
  // The components of g in `along` give a lower bound on ||d(s)||, and so a starting point to the left of the root.
  const most = isIndefinite ? baseShift : curvatures.reduce((a, b) => (A.compare(b, a) > 0 ? b : a));
  const root = A.sqrt(A.add(A.mul(most, most), A.mul(A.mul(two, M), length)));
  let extraShift = A.compare(length, zero) === 0 ? zero : A.div(A.mul(M, length), A.add(most, root));
  const stepLength = (): Scalar => {
    for (let i = 0; i < out.length; i++)
      out[i] = A.compare(g[i], zero) === 0 ? zero : A.neg(A.div(g[i], A.add(curvatures[i], extraShift)));
    return A.sqrt(dot(A, out, out));
  };
  for (let r = stepLength(); A.compare(r, zero) > 0; r = stepLength()) {
    const s = A.add(baseShift, extraShift);
    const weightedSquare = out.reduce(
      (sum, d, i) =>
        A.compare(d, zero) === 0 ? sum : A.add(sum, A.div(A.mul(d, d), A.add(curvatures[i], extraShift))),
      zero,
    );
    const value = A.sub(A.div(one, r), A.div(M, A.mul(two, s)));
    const slope = A.add(A.div(weightedSquare, A.mul(r, A.mul(r, r))), A.div(M, A.mul(two, A.mul(s, s))));
    const next = A.sub(extraShift, A.div(value, slope));
    // For a tiny gradient the powers of r and s underflow. The starting point is then already accurate.
    if (Number.isNaN(A.toNumber(next)) || A.compare(next, extraShift) <= 0) break;
    extraShift = next;
  }
  const targetLength = A.div(A.mul(two, baseShift), M);
  const missing = A.sub(A.mul(targetLength, targetLength), dot(A, out, out));
  if (isIndefinite && A.compare(length, zero) === 0 && A.compare(missing, zero) > 0)
    out[hessian.findIndex((h) => A.compare(h, lowest) === 0)] = A.sqrt(missing);
}
