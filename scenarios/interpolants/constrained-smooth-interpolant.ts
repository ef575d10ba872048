/**
 * Test problems that realize the worst cases over constrained smooth convex problems.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { generatedAs, list, real, record, table } from 'boundlab/functions';
import { envelope, POLYTOPE } from '../shared/formulas.ts';
import { parabolicHull } from '../shared/functions/parabolicHull.ts';
import { onPolytope, polytopeConstants } from './shared/composite.ts';
import { accepted, FEW, type Fields, generated, type Lengths, MANY } from './shared/wide.ts';

const shape = (
  { constant, points, heights, slopes, vector }: Fields,
  vertices: typeof slopes,
  start: typeof vector,
  sizes: Lengths,
) => record({ L: constant, anchors: points, heights, linearTerm: start, vertices, start }, sizes);

/**
 * {@link smoothConvexInterpolant} on the convex hull of points. At the minimizer 0, its gradient is normal to the set.
 * @experimental
 */
export const constrainedSmoothInterpolant = scenario({
  title: 'Smooth convex interpolant on a polytope',
  formula: `f(x) = <linearTerm, x> + ${envelope('L')} ${POLYTOPE}`,
  satisfies: ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)'],
  // Instances are generated in the positive orthant, where linearTerm.v >= 0 holds at every vertex.
  instance: generatedAs(
    shape(generated, table('m', 'd', real(0, 5)), list('d', real(0, 5)), FEW),
    shape(accepted, accepted.slopes, accepted.vector, MANY),
  ),

  build({ L, anchors, heights, ...polytopeData }) {
    const f = parabolicHull(polytopeData.start.length, [0, L], anchors, heights);
    return { ...onPolytope(f, polytopeData), constants: { L, ...polytopeConstants(polytopeData) } };
  },
});
