/** The smooth functions that interpolate given values and gradients. */

import { generic } from '../../../src/model/problems/functions/buildingBlock.ts';
import { combination, difference, dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { Objective } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';
import { hullWeights } from './hullWeights.ts';

/**
 * A cached evaluation at x. With the optimal weights a of {@link parabolicHull}, `off` is x - sum_i a_i*y_i, and
 * `height` is sum_i a_i*b_i.
 */
interface Nearest {
  readonly x: readonly Scalar[];
  readonly off: readonly Scalar[];
  readonly height: Scalar;
}

/** A point and its projection are equal if they differ by at most this many rounding errors. */
const ULPS = 16;

/**
 * Builds `f(x) = mu/2*|x|^2 + min_a ((L - mu)/2*|x - sum_i a_i*y_i|^2 + sum_i
 * a_i*b_i)`, where a is in the simplex, `y_0 = 0` and `b_0 = 0`. Its curvature is in [mu, L] for mu of either sign. If
 * mu and all `b_i` are nonnegative, it has the minimum 0 at 0.
 *
 * Such a function interpolates any function of that class at finitely many points. For the value f and the gradient g
 * at x, take `h = g - mu*x`, `y = x - h/(L - mu)` and `b = f - mu/2*|x|^2 - |h|^2/(2*(L - mu))`.
 *
 * @param anchors - The vectors `y_1`, `y_2`, ...
 * @param heights - The numbers `b_1`, `b_2`, ...
 * @see Drori and Taylor (2022), "On the oracle complexity of smooth strongly convex minimization".
 */
export function parabolicHull(
  dim: number,
  [mu, L]: readonly [number, number],
  anchors: readonly (readonly number[])[],
  heights: readonly number[],
): Objective {
  return generic(dim, (A) => {
    const least = A.of(mu);
    const curvature = A.sub(A.of(L), least);
    const points = [new Array<number>(dim).fill(0), ...anchors].map((y) => y.map(A.of));
    const costs = [0, ...heights].map(A.of);
    const half = (a: Scalar, x: readonly Scalar[]): Scalar => A.mul(A.div(a, A.of(2)), dot(A, x, x));
    // Cache two queries: a run evaluates the value and the gradient at one point, or alternates between an iterate and
    // a snapshot.
    let last: Nearest | undefined;
    let before: Nearest | undefined;
    const nearest = (x: readonly Scalar[]): Nearest => {
      if (last && same(A, last.x, x)) return last;
      const found = before && same(A, before.x, x) ? before : search(copied(x));
      [last, before] = [found, last];
      return found;
    };
    const search = (x: readonly Scalar[]): Nearest => {
      const weights = hullWeights(A, curvature, x, points, costs);
      const foot = combination(A, points, weights);
      // Remove rounding errors, so that the gradient is exactly 0 where the function is constant.
      const off = difference(A, x, foot).map((off, j) =>
        A.compare(A.abs(off), A.mul(A.of(ULPS * A.epsilon), A.abs(foot[j]))) <= 0 ? A.of(0) : off,
      );
      return { x, off, height: dot(A, costs, weights) };
    };
    return {
      value(x) {
        const { off, height } = nearest(x);
        return A.add(half(least, x), A.add(half(curvature, off), height));
      },
      gradient(x, out) {
        const { off } = nearest(x);
        for (let j = 0; j < dim; j++) out[j] = A.add(A.mul(least, x[j]), A.mul(curvature, off[j]));
      },
    };
  });
}

function same(A: Field, x: readonly Scalar[], y: readonly Scalar[]): boolean {
  for (let i = 0; i < x.length; i++) if (A.compare(x[i], y[i]) !== 0) return false;
  return true;
}

/** Copies by index, which is many times faster than iterating over a typed array. */
function copied(x: readonly Scalar[]): Scalar[] {
  const copy = new Array<Scalar>(x.length);
  for (let i = 0; i < x.length; i++) copy[i] = x[i];
  return copy;
}
