/**
 * Test problems that realize the worst cases over constrained nonsmooth convex problems.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { generatedAs, lengthOf, list, maxOfAffineObjective, real, record, table } from 'boundlab/functions';
import { POLYTOPE } from '../shared/formulas.ts';
import { onPolytope, polytopeConstants } from './shared/composite.ts';
import { accepted, FEW, type Fields, generated, type Lengths, MANY } from './shared/wide.ts';

const shape = ({ slopes, offsets, points }: Fields, vertices: typeof points, start: Fields['vector'], sizes: Lengths) =>
  record({ slopes, offsets, linearTerm: start, vertices, start }, sizes);

/**
 * `f(x) = <linearTerm, x> + max(0, max_i (<a_i, x> - b_i))` on the convex hull of points. At the minimizer 0, the
 * subgradient `linearTerm` is normal to the set.
 * @experimental
 */
export const constrainedConvexInterpolant = scenario({
  title: 'Convex interpolant on a polytope',
  formula: `f(x) = <linearTerm, x> + max(0, max_i (<slopes_i, x> - offsets_i)) ${POLYTOPE}`,
  satisfies: ['convex', 'lipschitz(G)', 'constrained', 'bounded-set(diam)'],
  instance: generatedAs(
    shape(generated, table('n', 'd', real(0, 5)), list('d', real(0, 5)), FEW),
    shape(accepted, accepted.points, accepted.vector, MANY),
  ),

  build({ slopes, offsets, ...polytopeData }) {
    const { linearTerm } = polytopeData;
    const flat = linearTerm.map(() => 0);
    const steepest = Math.max(...[...slopes, flat].map((a) => lengthOf(a.map((x, j) => x + linearTerm[j]))));
    return {
      ...onPolytope(maxOfAffineObjective([...slopes, flat], [...offsets, 0]), polytopeData),
      constants: { G: steepest || 1, ...polytopeConstants(polytopeData) },
    };
  },
});
