/**
 * The interpolation conditions of functions with bounds on their curvature.
 *
 * A function with curvatures in [mu, L] has the gradients g_i and the values f_i at the points x_i if and only if,
 * for all i and j,
 *
 *     f_i >= f_j + <g_j, x_i - x_j> + mu/2*|x_i - x_j|^2 + |g_i - g_j - mu*(x_i - x_j)|^2/(2*(L - mu))
 *
 * (Taylor, Hendrickx and Glineur 2017, Theorem 4). Without an upper bound L, the last term vanishes.
 * The formula that is evaluated is in `model/library/interpolation.ts`, which the proofs use too.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { Affine } from '../gram/affine.ts';
import type { InterpolationConditions } from './functionClass.ts';
import { definition, derived } from './inequalities.ts';

/**
 * Returns the conditions for curvatures in [mu, L], with a finite L. They also hold for a negative mu, because
 * f - mu/2 |x|^2 is convex and (L - mu)-smooth.
 */
export function curvatureBetween(mu: number, L: number): InterpolationConditions {
  if (!(mu < L)) throw new UnsupportedError(`the class of curvatures between ${mu} and ${L} needs mu < L`);
  // With the pairs, this bound is sufficient for an infimum; see Drori and Shamir (2020), The complexity of finding
  // stationary points with stochastic gradient descent.
  const floor = derived('gradient-bound', { L });
  // Subtracting the known quadratic part avoids differences of large numbers.
  if (mu > L / 2) return { ...curvatureBetween(0, L - mu), curvature: [mu, L], shift: { mu, rest: L - mu }, floor };
  const interpolation = derived('interpolation', { mu, L });
  return { curvature: [mu, L], nonConvex: mu < 0, pair: (a, b) => interpolation(b, a), floor };
}

/** Returns the conditions for curvatures of at least mu, which may be negative. */
export function curvatureAbove(mu: number): InterpolationConditions {
  const lowerBound = definition('strongly-convex', { mu });
  return {
    below: mu,
    setValued: true,
    nonConvex: mu < 0,
    pair: (a, b) => lowerBound(b, a),
    floor: (a) => new Affine().plus(-1, a.f),
  };
}
