/**
 * Test problems that realize the worst cases over smooth nonconvex functions.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { filter, record, safelyAbove } from 'boundlab/functions';
import { envelope } from '../shared/formulas.ts';
import { parabolicHull } from '../shared/functions/parabolicHull.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ constant, points, heights, vector }: Fields, sizes: Lengths) =>
  filter(
    record({ rho: constant, L: constant, anchors: points, heights, start: vector }, { d: sizes.d, n: sizes.n }),
    'rho of at most L',
    ({ rho, L }) => rho <= L,
  );

/**
 * `-rho/2*|x|^2` plus a convex envelope of quadratics of the curvature L + rho, with the minimum 0 at 0. These
 * functions interpolate any function with a minimizer and curvatures in [-rho, L] at finitely many points.
 *
 * @experimental
 * @see Drori and Shamir (2020), "The complexity of finding stationary points with stochastic gradient descent", for rho
 *   = L.
 */
export const smoothWeaklyConvexInterpolant = scenario({
  title: 'Smooth interpolant, convex or not',
  formula: `f(x) = -rho/2*|x|^2 + ${envelope('(L + rho)', 'b_j')}, b_j = heights_j + rho*(L + rho)/(2*L)*|anchors_j|^2`,
  satisfies: ['smooth(L)', 'weakly-convex(rho)', 'minimizer'],
  instance: wide(shape),

  build({ rho, L, anchors, heights, start }) {
    const lifted = heights.map((height, i) => {
      const square = anchors[i].reduce((sum, y) => sum + y * y, 0);
      return safelyAbove(height + ((rho * (L + rho)) / (2 * L)) * square);
    });
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: parabolicHull(start.length, [-rho, L], anchors, lifted),
      constants: { L, rho },
    };
  },
});
