/**
 * Test problems that realize the worst cases over finite sums of smooth strongly convex functions.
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
        mu: fields.constant,
        L: fields.constant,
        components: parts(fields, sizes),
        linearTerms: list('t', fields.vector),
        start: fields.vector,
      },
      { d: sizes.d, c: [1, sizes.n[1]], t: [0, sizes.n[1]] },
    ),
    'mu below L, and a linear term for all components but the last',
    ({ mu, L, components, linearTerms }) => mu < L && linearTerms.length === components.length - 1,
  );

/**
 * The mean of smooth strongly convex interpolants, tilted so that their gradients cancel at the minimizer 0.
 * @experimental
 */
export const stronglyConvexSumInterpolant = scenario({
  title: 'Mean of smooth strongly convex interpolants',
  formula: `f_i(x) = <t_i, x> + mu/2*|x|^2 + ${envelope('(L - mu)')} with the data of component i; ${BALANCED_TILTS}`,
  satisfies: [
    'finite-sum(n)',
    'strongly-convex(mu)@each',
    'smooth(L)@each',
    'variance-at-minimizer(sigma2)',
    'minimizer',
  ],
  instance: wide(shape),

  build({ mu, L, components, linearTerms, start }) {
    const all = balanced(start.length, linearTerms);
    return inFloats(
      planted(
        hulls(start.length, [mu, L], components),
        { minimizer: start.map(() => 0), start, linearTerms: all },
        { n: components.length, mu, L, sigma2: safelyAbove(meanSquare(all)) },
      ),
    );
  },
});
