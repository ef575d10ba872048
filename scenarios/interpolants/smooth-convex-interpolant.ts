/**
 * Test problems that realize the worst cases over smooth convex functions.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { record } from 'boundlab/functions';
import { parabolicHull } from '../shared/functions/parabolicHull.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ constant, points, heights, vector }: Fields, sizes: Lengths) =>
  record({ L: constant, anchors: points, heights, start: vector }, { d: sizes.d, n: sizes.n });

/**
 * The convex envelope of `L/2*|x|^2` and the quadratics `L/2*|x - anchors_i|^2 + heights_i`, with nonnegative heights.
 * These functions interpolate any smooth convex function at finitely many points, so they include the worst cases of
 * PEPs.
 *
 * @experimental
 * @see Taylor, Hendrickx and Glineur (2017), arXiv:1502.05666.
 */
export const smoothConvexInterpolant = scenario({
  title: 'Smooth convex interpolant',
  formula: 'f(x) = convex envelope of min(L/2*|x|^2, L/2*|x - anchors_i|^2 + heights_i)',
  satisfies: ['convex', 'smooth(L)', 'minimizer'],
  instance: wide(shape),

  build({ L, anchors, heights, start }) {
    return {
      dim: start.length,
      start,
      minimizer: start.map(() => 0),
      minimum: 0,
      objective: parabolicHull(start.length, [0, L], anchors, heights),
      constants: { L },
    };
  },
});
