/**
 * The oracle for exact minimization over a subspace.
 *
 * `coordinates` implements it for simulated runs, and `worstCase` for performance estimation; see
 * ../oracleDefinition.ts.
 */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle, implementationOf } from '../oracleDefinition.ts';
import { hessian } from './hessian.ts';

/** A direction counts as linearly dependent if conjugation leaves at most this many ulps of its curvature. */
const DEPENDENT = 1e6;

/**
 * out = a minimizer of a quadratic f over x + the span of the directions; `out` may alias `x`.
 *
 * It makes the directions conjugate, skips dependent ones, and does an exact line search along each.
 */
export const subspaceSearch = defineOracle<(x: Vector, directions: readonly Vector[], out: Vector) => void>({
  title: 'known constant Hessian',
  coordinates(problemView) {
    const { A, objective: f, space } = problemView;
    const product = implementationOf(hessian, 'coordinates', problemView);
    if (!f || !product) return undefined;
    const { scalar } = space;
    return (x, directions, out) => {
      space.copy(out, x);
      const slope = space.zeros();
      const conjugate: { direction: Vector; image: Vector; curvature: Scalar }[] = [];
      for (const given of directions) {
        const direction = space.zeros();
        const image = space.zeros();
        space.copy(direction, given);
        product(given, image);
        const originalCurvature = space.dot(given, image);
        // Two passes of Gram-Schmidt suffice to reach the rounding error.
        for (let pass = 0; pass < 2; pass++)
          for (const old of conjugate)
            space.subtractScaled(direction, scalar.div(space.dot(direction, old.image), old.curvature), old.direction);
        product(direction, image);
        const curvature = space.dot(direction, image);
        if (scalar.compare(curvature, scalar.mul(scalar.of(DEPENDENT * A.epsilon), originalCurvature)) <= 0) continue;
        f.gradient(out, slope);
        space.subtractScaled(out, scalar.div(space.dot(slope, direction), curvature), direction);
        conjugate.push({ direction, image, curvature });
      }
    };
  },
  worstCase: ({ stationaryPoint }) => stationaryPoint,
});
