/**
 * Test problems that realize the worst cases over finite sums of smooth convex functions.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { filter, list, record, safelyAbove } from 'boundlab/functions';
import { BALANCED_TILTS, envelope } from '../shared/formulas.ts';
import { meanSquare, planted } from '../shared/functions/finiteSum.ts';
import { balanced, hulls, inFloats, parts } from './shared/sums.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = (fields: Fields, sizes: Lengths) =>
  filter(
    record(
      {
        L: fields.constant,
        components: parts(fields, sizes),
        linearTerms: list('t', fields.vector),
        start: fields.vector,
      },
      { d: sizes.d, c: [1, sizes.n[1]], t: [0, sizes.n[1]] },
    ),
    'a linear term for all components but the last',
    ({ components, linearTerms }) => linearTerms.length === components.length - 1,
  );

/** The mean of smooth convex interpolants, tilted so that their gradients cancel at the minimizer 0. @experimental */
export const convexSumInterpolant = scenario({
  title: 'Mean of smooth convex interpolants',
  formula: `f_i(x) = <t_i, x> + ${envelope('L')} with the data of component i; ${BALANCED_TILTS}`,
  satisfies: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'convex', 'variance-at-minimizer(sigma2)', 'minimizer'],
  instance: wide(shape),

  build({ L, components, linearTerms, start }) {
    const all = balanced(start.length, linearTerms);
    return inFloats(
      planted(
        hulls(start.length, [0, L], components),
        { minimizer: start.map(() => 0), start, linearTerms: all },
        { n: components.length, sigma2: safelyAbove(meanSquare(all)), L },
      ),
    );
  },
});
