/**
 * Test problems that realize the worst cases over finite sums of smooth strongly convex functions with a common
 * minimizer.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { filter, record } from 'boundlab/functions';
import { envelope } from '../shared/formulas.ts';
import { planted } from '../shared/functions/finiteSum.ts';
import { hulls, parts } from './shared/sums.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = (fields: Fields, sizes: Lengths) =>
  filter(
    record(
      { mu: fields.constant, L: fields.constant, components: parts(fields, sizes), start: fields.vector },
      { d: sizes.d, c: [1, sizes.n[1]] },
    ),
    'mu below L',
    ({ mu, L }) => mu < L,
  );

/** The mean of smooth strongly convex interpolants that have their minimizer 0 in common. @experimental */
export const interpolatingStronglyConvexSumInterpolant = scenario({
  title: 'Mean of smooth strongly convex interpolants with a common minimizer',
  formula: `f_i(x) = mu/2*|x|^2 + ${envelope('(L - mu)')} with the data of component i`,
  satisfies: ['finite-sum(n)', 'interpolation', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'],
  instance: wide(shape),

  build({ mu, L, components, start }) {
    return planted(
      hulls(start.length, [mu, L], components),
      { minimizer: start.map(() => 0), start },
      { n: components.length, mu, L },
    );
  },
});
