/** The interpolation conditions of functions with bounds on their curvature. */

import { UnsupportedError } from '../../../common/errors.js';
import { Affine } from '../gram/affine.js';
import type { InterpolationConditions } from './functionClass.js';
import { definition, derived } from './inequalities.js';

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
