/** Solves the subproblem of the cubic-regularized Newton method. */

import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { dot } from './fieldVectors.ts';

/** Returns the minimum of a nonempty list in the arithmetic `A`. */
export const smallest = (A: Field, values: readonly Scalar[]): Scalar =>
  values.reduce((a, b) => (A.compare(b, a) < 0 ? b : a));

/**
 * Writes `argmin_d (<g, d> + <d, H*d>/2 + M*|d|^3/6)` into `out`, for the diagonal `hessian` H and M > 0.
 *
 * The solution is `d = -(H + s)^-1*g` with `2*s = M*|d|` and `H + s >= 0`. The function `1/|d(s)| - M/(2*s)` is concave
 * and increasing, so Newton's method approaches its root from the left. If g has no component along the smallest
 * eigenvalue, there may be no root (the hard case), and d gets its remaining length along that eigenvector.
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
  const minEigenvalue = smallest(A, hessian);
  /**
   * The shift s is baseShift + extraShift, where baseShift makes H positive semidefinite. Adding it to the eigenvalues
   * first avoids cancellation.
   */
  const baseShift = A.compare(minEigenvalue, zero) < 0 ? A.neg(minEigenvalue) : zero;
  const isIndefinite = A.compare(baseShift, zero) > 0;
  const curvatures = hessian.map((h) => A.add(h, baseShift));
  const leadingGradient = isIndefinite ? g.map((gi, i) => (A.compare(hessian[i], minEigenvalue) === 0 ? gi : zero)) : g;
  const leadingNorm = A.sqrt(dot(A, leadingGradient, leadingGradient));
  // These components of g give a lower bound on |d(s)|, and so a starting point to the left of the root.
  const largestCurvature = isIndefinite ? baseShift : curvatures.reduce((a, b) => (A.compare(b, a) > 0 ? b : a));
  const sqrtDiscriminant = A.sqrt(A.add(A.mul(largestCurvature, largestCurvature), A.mul(A.mul(two, M), leadingNorm)));
  let extraShift =
    A.compare(leadingNorm, zero) === 0 ? zero : A.div(A.mul(M, leadingNorm), A.add(largestCurvature, sqrtDiscriminant));
  /** Writes d(s) into `out`, and returns its norm. */
  const updateStep = (): Scalar => {
    for (let i = 0; i < out.length; i++)
      out[i] = A.compare(g[i], zero) === 0 ? zero : A.neg(A.div(g[i], A.add(curvatures[i], extraShift)));
    return A.sqrt(dot(A, out, out));
  };
  for (let r = updateStep(); A.compare(r, zero) > 0; r = updateStep()) {
    const s = A.add(baseShift, extraShift);
    const weightedSquare = out.reduce(
      (sum, d, i) =>
        A.compare(d, zero) === 0 ? sum : A.add(sum, A.div(A.mul(d, d), A.add(curvatures[i], extraShift))),
      zero,
    );
    // A Newton step on the secular equation 1/r - M/(2*s) = 0, where r = |d(s)|.
    const residual = A.sub(A.div(one, r), A.div(M, A.mul(two, s)));
    const inverseNormDerivative = A.div(weightedSquare, A.mul(r, A.mul(r, r)));
    const shiftDerivative = A.div(M, A.mul(two, A.mul(s, s)));
    const derivative = A.add(inverseNormDerivative, shiftDerivative);
    const next = A.sub(extraShift, A.div(residual, derivative));
    // For a tiny gradient the powers of r and s underflow. The starting point is then already accurate.
    if (Number.isNaN(A.toNumber(next)) || A.compare(next, extraShift) <= 0) break;
    extraShift = next;
  }
  // The hard case: the step is completed along the eigenvector of the smallest eigenvalue.
  const targetLength = A.div(A.mul(two, baseShift), M);
  const missingSquare = A.sub(A.mul(targetLength, targetLength), dot(A, out, out));
  if (isIndefinite && A.compare(leadingNorm, zero) === 0 && A.compare(missingSquare, zero) > 0)
    out[hessian.findIndex((h) => A.compare(h, minEigenvalue) === 0)] = A.sqrt(missingSquare);
}
