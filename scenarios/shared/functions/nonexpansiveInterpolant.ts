/** Extends finitely many pairs (point, image) to a nonexpansive map, to realize worst cases of fixed-point methods. */

import { perField } from '../../../src/model/problems/functions/buildingBlock.ts';
import { combination, dot } from '../../../src/model/problems/functions/fieldVectors.ts';
import type { Operator } from '../../../src/model/problems/problem.ts';
import { hullWeights } from './hullWeights.ts';

type Rows = readonly (readonly number[])[];

/**
 * Builds a nonexpansive map T with `T(0) = 0` that maps `points` to `images`, if any nonexpansive map does.
 *
 * `T(x)` is the gradient in y, at (x, 0), of the convex hull of the quadratics
 * `<image_i, y> + |x - point_i|^2/2 + |x|^2/2 + |y|^2`, including one for the origin. They all have the curvature 2, so
 * the hull minus `(|x|^2 + |y|^2)/2` is 1-smooth, and T is nonexpansive for any data. If an image is longer than its
 * point, its quadratic is raised so that 0 stays fixed.
 *
 * @param dim - The dimension, since there may be no points.
 * @see Azagra, Le Gruyer and Mudarra (2021), "Kirszbraun's theorem via an explicit formula".
 */
export function nonexpansiveInterpolant(dim: number, points: Rows, images: Rows): Required<Pick<Operator, 'apply'>> {
  const origin = new Array<number>(dim).fill(0);
  const over = perField((A) => {
    const flat = origin.map(A.of);
    const from = [flat, ...points.map((row) => row.map(A.of))];
    const to = [flat, ...images.map((row) => row.map(A.of))];
    const vertices = from.map((z, i) => [
      ...z.map((zj) => A.div(zj, A.of(2))),
      ...to[i].map((tj) => A.div(tj, A.of(-2))),
    ]);
    const heights = from.map((z, i) => {
      const height = A.div(A.sub(dot(A, z, z), dot(A, to[i], to[i])), A.of(4));
      return A.compare(height, A.of(0)) < 0 ? A.of(0) : height;
    });
    return { flat, to, vertices, heights };
  });
  return {
    apply(A, x, out) {
      const { flat, to, vertices, heights } = over(A);
      const weights = hullWeights(A, A.of(2), [...x, ...flat], vertices, heights);
      combination(A, to, weights).forEach((value, i) => {
        out[i] = value;
      });
    },
  };
}
