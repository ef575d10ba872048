/**
 * Test problems that realize the worst cases over finite sums of smooth convex functions with a common minimizer.
 *
 * An interpolant is a function of a class that takes given values and gradients at finitely many points. `shape` lists
 * the fields of an instance. Random instances are small, but the large ones that a worst-case computation constructs
 * are accepted too (see wide.ts).
 */

import { scenario } from 'boundlab/define';
import { record } from 'boundlab/functions';
import { envelope } from '../shared/formulas.ts';
import { planted } from '../shared/functions/finiteSum.ts';
import { hulls, parts } from './shared/sums.ts';
import { type Fields, type Lengths, wide } from './shared/wide.ts';

const shape = (fields: Fields, sizes: Lengths) =>
  record(
    { L: fields.constant, components: parts(fields, sizes), start: fields.vector },
    { d: sizes.d, c: [1, sizes.n[1]] },
  );

/** The mean of smooth convex interpolants that have their minimizer 0 in common. @experimental */
export const interpolatingSumInterpolant = scenario({
  title: 'Mean of smooth convex interpolants with a common minimizer',
  formula: `f_i(x) = ${envelope('L')} with the data of component i`,
  satisfies: ['finite-sum(n)', 'interpolation', 'convex@each', 'smooth(L)@each', 'convex', 'minimizer'],
  instance: wide(shape),

  build({ L, components, start }) {
    return planted(
      hulls(start.length, [0, L], components),
      { minimizer: start.map(() => 0), start },
      { n: components.length, L },
    );
  },
});
