/**
 * Test problems that realize the worst cases over nonsmooth strongly convex functions.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { diagonalQuadratic, maxOfAffineObjective, record, sumObjective } from 'boundlab/functions';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ constant, slopes, offsets, vector }: Fields, sizes: Lengths) =>
  record({ mu: constant, slopes, offsets, start: vector }, { d: sizes.d, m: sizes.m });

/**
 * `mu/2*|x|^2` plus a {@link convexInterpolant}. These functions interpolate any strongly convex function at finitely
 * many points.
 * @experimental
 */
export const stronglyConvexInterpolant = scenario({
  title: 'Strongly convex interpolant',
  formula: 'f(x) = mu/2*|x|^2 + max(0, max_i (<slopes_i, x> - offsets_i))',
  satisfies: ['strongly-convex(mu)', 'minimizer'],
  instance: wide(shape),

  build({ mu, slopes, offsets, start }) {
    const flat = start.map(() => 0);
    return {
      dim: start.length,
      start,
      minimizer: flat,
      minimum: 0,
      objective: sumObjective([
        diagonalQuadratic(start.map(() => mu)),
        maxOfAffineObjective([...slopes, flat], [...offsets, 0]),
      ]),
      constants: { mu },
    };
  },
});
