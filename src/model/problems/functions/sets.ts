/** Projections onto boxes and the simplex, and linear minimization over them. */

import { maxOf } from '../../../common/arrays.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { expectLength } from '../expectLength.ts';
import type { Problem, Proximal } from '../problem.ts';

/** The feasibility tolerance in ulps. An average of feasible points can be infeasible by rounding. */
const ULPS = 64;

/** The term h = 0, with which an unconstrained problem is also a constrained and a composite one. */
export const WHOLE_SPACE: Proximal = {
  value: (A) => A.of(0),
  prox(_A, x, _step, out) {
    for (let i = 0; i < x.length; i++) out[i] = x[i];
  },
};

/**
 * Builds the indicator of the box `low_i <= x_i <= high_i` with its projection, for the field `proximal` of a problem.
 *
 * @param low - The d lower ends, in X. An end may be infinite.
 * @param high - The d upper ends.
 * @throws {@link DefinitionError} if the lengths differ.
 * @example
 * boxSet([0, 0], [1, Infinity]);
 */
export function boxSet(low: readonly number[], high: readonly number[]): Proximal {
  expectLength('boxSet, high', high, low.length);
  return {
    value: (A, x) => {
      const inside = low.every((l, i) => {
        const size = Math.max(maxOf([l, high[i]].filter(Number.isFinite).map(Math.abs)), 0);
        const slack = A.of(ULPS * A.epsilon * size);
        return A.compare(A.add(x[i], slack), A.of(l)) >= 0 && A.compare(A.sub(x[i], slack), A.of(high[i])) <= 0;
      });
      return A.of(inside ? 0 : Number.POSITIVE_INFINITY);
    },
    prox(A, x, _step, out) {
      for (let i = 0; i < low.length; i++) {
        const l = A.of(low[i]);
        const h = A.of(high[i]);
        out[i] = A.compare(x[i], l) < 0 ? l : A.compare(x[i], h) > 0 ? h : x[i];
      }
    },
  };
}

/**
 * The indicator of the probability simplex in any dimension, for the field `proximal` of a problem. Its Euclidean
 * projection is `max(x - theta, 0)`, where theta is found by sorting.
 *
 * @see Held, Wolfe and Crowder (1974), "Validation of subgradient optimization".
 */
export const simplexSet: Proximal = {
  value(A, x) {
    const off = A.toNumber(x.reduce((sum, xi) => A.add(sum, xi), A.of(-1)));
    const outside = Math.abs(off) > ULPS * x.length * A.epsilon || x.some((xi) => A.compare(xi, A.of(0)) < 0);
    return A.of(outside ? Number.POSITIVE_INFINITY : 0);
  },
  prox(A, x, _step, out) {
    const theta = threshold(A, x);
    for (let i = 0; i < x.length; i++) {
      const moved = A.sub(x[i], theta);
      out[i] = A.compare(moved, A.of(0)) > 0 ? moved : A.of(0);
    }
  },
};

/**
 * Returns the theta of the projection: (sum of the k largest coordinates - 1)/k, for the largest k at which the k-th
 * largest coordinate exceeds it.
 */
function threshold(A: Field, x: readonly Scalar[]): Scalar {
  const falling = Array.from(x).sort((a, b) => A.compare(b, a));
  let total = A.of(-1);
  let theta = A.of(0);
  falling.forEach((xi, i) => {
    total = A.add(total, xi);
    const candidate = A.div(total, A.of(i + 1));
    if (i === 0 || A.compare(xi, candidate) > 0) theta = candidate;
  });
  return theta;
}

type LinearMinimizer = NonNullable<Problem['linearMinimizer']>;

/** Builds the linear minimization oracle of a bounded box. It chooses the lower end for a zero gradient entry. */
export function boxCorner(low: readonly number[], high: readonly number[]): LinearMinimizer {
  return (A, g, out) => {
    for (let i = 0; i < low.length; i++) out[i] = A.of(A.compare(g[i], A.of(0)) < 0 ? high[i] : low[i]);
  };
}

/** The linear minimization oracle of the simplex. At a tie, it chooses the first vertex. */
export const simplexCorner: LinearMinimizer = (A, g, out) => {
  const least = Array.from(g).reduce((best, gi, i) => (A.compare(gi, g[best]) < 0 ? i : best), 0);
  for (let i = 0; i < g.length; i++) out[i] = A.of(i === least ? 1 : 0);
};
