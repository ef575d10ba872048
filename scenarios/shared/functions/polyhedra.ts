/** Proximal operators of polyhedral functions and sets. */

import { maxOf } from '../../../src/common/arrays.ts';
import { perField } from '../../../src/model/problems/functions/buildingBlock.ts';
import { combination, difference, dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { Proximal } from '../../../src/model/problems/problem.ts';
import type { Field, Scalar } from '../../../src/numerics/spaces/space.ts';
import { hullWeights } from './hullWeights.ts';

type Rows = readonly (readonly number[])[];

/**
 * The tolerance for membership in a polytope, in ulps of its size. It is large because nearby vertices make the
 * projection ill-conditioned.
 */
const ULPS = 2 ** 22;

/** Builds `h(x) = max_i (<a_i, x> - b_i)` for the `rows` `a_i` and the `offsets` `b_i`, with its proximal step. */
export function maxOfAffineProximal(rows: Rows, offsets: readonly number[]): Proximal {
  const over = perField((A) => {
    const slopes = rows.map((row) => row.map(A.of));
    const shifts = offsets.map(A.of);
    const valuesAt = (x: readonly Scalar[]): Scalar[] => slopes.map((a, i) => A.sub(dot(A, a, x), shifts[i]));
    return { slopes, valuesAt, origin: slopes[0].map(() => A.of(0)) };
  });
  return {
    value: (A, x) =>
      over(A)
        .valuesAt(x)
        .reduce((most, value) => (A.compare(value, most) > 0 ? value : most)),
    prox(A, x, step, out) {
      const { slopes, valuesAt, origin } = over(A);
      const weights = hullWeights(A, step, origin, slopes, valuesAt(x).map(A.neg));
      const slope = combination(A, slopes, weights);
      for (let j = 0; j < slope.length; j++) out[j] = A.sub(x[j], A.mul(step, slope[j]));
    },
  };
}

/**
 * Builds the indicator of the convex hull of `vertices`, with its Euclidean projection. The last projected point counts
 * as feasible, because rounding could exclude it.
 */
export function polytope(vertices: Rows): Proximal {
  const over = perField((A) => ({
    points: vertices.map((vertex) => vertex.map(A.of)),
    costs: vertices.map(() => A.of(0)),
    projected: [] as Scalar[],
  }));
  const nearest = (A: Field, x: readonly Scalar[]): Scalar[] => {
    const { points, costs } = over(A);
    return combination(A, points, hullWeights(A, A.of(1), x, points, costs));
  };
  const size = maxOf(vertices.flat().map(Math.abs));
  return {
    value(A, x) {
      const { projected } = over(A);
      if (projected.length > 0 && projected.every((xj, j) => A.compare(xj, x[j]) === 0)) return A.of(0);
      const off = difference(A, x, nearest(A, x));
      const near = A.compare(A.sqrt(dot(A, off, off)), A.of(ULPS * A.epsilon * size)) <= 0;
      return A.of(near ? 0 : Number.POSITIVE_INFINITY);
    },
    prox(A, x, _step, out) {
      over(A).projected = nearest(A, x);
      over(A).projected.forEach((xj, j) => {
        out[j] = xj;
      });
    },
  };
}
