/**
 * Test problems that realize the worst cases over convex composite problems.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { record } from 'boundlab/functions';
import { envelope, KINK_TERM } from '../shared/formulas.ts';
import { parabolicHull } from '../shared/functions/parabolicHull.ts';
import { withKink } from './shared/composite.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = ({ constant, points, heights, slopes, offsets, vector }: Fields, sizes: Lengths) =>
  record({ L: constant, anchors: points, heights, linearTerm: vector, slopes, offsets, start: vector }, sizes);

/**
 * {@link smoothConvexInterpolant} plus {@link convexInterpolant}, tilted so that their subgradients cancel at the
 * minimizer 0.
 * @experimental
 */
export const compositeConvexInterpolant = scenario({
  title: 'Interpolant of a smooth convex and a convex function',
  formula: `f(x) = <linearTerm, x> + ${envelope('L')}, ${KINK_TERM}`,
  satisfies: ['convex', 'smooth(L)', 'composite'],
  instance: wide(shape),

  build({ L, anchors, heights, ...nonsmoothPart }) {
    const f = parabolicHull(nonsmoothPart.start.length, [0, L], anchors, heights);
    return { ...withKink(f, nonsmoothPart), constants: { L } };
  },
});
