/**
 * Test problems that realize the worst cases over smooth strongly convex functions.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { filter, record } from 'boundlab/functions';
import { parabolicHull } from '../shared/functions/parabolicHull.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ constant, points, heights, vector }: Fields, sizes: Lengths) =>
  filter(
    record({ mu: constant, L: constant, anchors: points, heights, start: vector }, { d: sizes.d, n: sizes.n }),
    'mu below L',
    ({ mu, L }) => mu < L,
  );

/**
 * `mu/2*|x|^2` plus a {@link smoothConvexInterpolant} with the constant L - mu. These functions interpolate any smooth
 * strongly convex function at finitely many points.
 *
 * @experimental
 * @see Taylor, Hendrickx and Glineur (2017), arXiv:1502.05666.
 */
export const smoothStronglyConvexInterpolant = scenario({
  title: 'Smooth strongly convex interpolant',
  formula: 'f(x) = mu/2*|x|^2 + convex envelope of min((L - mu)/2*|x|^2, (L - mu)/2*|x - anchors_i|^2 + heights_i)',
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  instance: wide(shape),

  build({ mu, L, anchors, heights, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: parabolicHull(start.length, [mu, L], anchors, heights),
      constants: { mu, L },
    };
  },
});
