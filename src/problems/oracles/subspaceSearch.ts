import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { ability, answerOf } from '../oracleDefinition.js';
import { hessian } from './hessian.js';

/** Part of a direction's curvature, in ulps, that is rounding of what the directions before it took away. */
const DEPENDENT = 1e6;

/**
 * out = a minimizer of f over x + the span of the directions; `out` may alias `x`.
 *
 * An exact line search along each direction, made conjugate to those before. Directions that depend on those before are
 * passed over.
 */
export const subspaceSearch = ability<(x: Vector, directions: readonly Vector[], out: Vector) => void>({
  title: 'known constant Hessian',
  coordinates(known) {
    const { A, objective: f, space } = known;
    const product = answerOf(hessian, 'coordinates', known);
    if (!f || !product) return undefined;
    const { scalar } = space;
    return (x, directions, out) => {
      space.copy(out, x);
      const slope = space.zeros();
      const conjugate: { direction: Vector; image: Vector; curvature: Scalar }[] = [];
      for (const given of directions) {
        const [direction, image] = [space.zeros(), space.zeros()];
        space.copy(direction, given);
        product(given, image);
        const whole = space.dot(given, image);
        // Twice is enough: what the first pass leaves of the old directions is rounding.
        for (let pass = 0; pass < 2; pass++)
          for (const old of conjugate)
            space.subtractScaled(direction, scalar.div(space.dot(direction, old.image), old.curvature), old.direction);
        product(direction, image);
        const curvature = space.dot(direction, image);
        if (scalar.compare(curvature, scalar.mul(scalar.of(DEPENDENT * A.epsilon), whole)) <= 0) continue;
        f.gradient(out, slope);
        space.subtractScaled(out, scalar.div(space.dot(slope, direction), curvature), direction);
        conjugate.push({ direction, image, curvature });
      }
    };
  },
  worstCase: ({ stationaryPoint }) => stationaryPoint,
});
