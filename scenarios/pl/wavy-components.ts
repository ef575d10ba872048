/** A finite sum of non-convex PL functions, whose mean has a smaller PL constant than each of them. */

import { scenario } from 'boundlab/define';
import { list, positive, real, record, safelyAbove, safelyBelow, separable } from 'boundlab/functions';
import { planted } from '../shared/functions/finiteSum.ts';
import { waves } from '../shared/functions/links.ts';

/** An upper bound on -sin(t)/t, whose maximum is 0.21723... */
const SINC_DEPTH = 0.2173;

/**
 * Component i is `weight*p(x_i)` with `p(t) = t^2 + height*sin(t)^2`, which is not convex if `height > 1`. We derived
 * its PL constant from `|p'(t)| >= 2*(1 - SINC_DEPTH*height)*|t|` and `p(t) <= (1 + height)*t^2`.
 * @experimental
 */
export const wavyComponents = scenario({
  title: 'Non-convex PL components, each in its own coordinate',
  formula: 'f_i(x) = weight*(x_i^2 + height*sin(x_i)^2)',
  satisfies: [
    'finite-sum(n)',
    'interpolation',
    'smooth(L)@each',
    'pl(mu)@each',
    'minimizer',
    'component-minima(S)',
    'nonnegative@each',
  ],
  onlyFor: [['pl@each']],
  instance: record({ weight: positive(0.1, 10), height: real(0, 3), start: list('n', real(-5, 5)) }, { n: [1, 6] }),

  build({ weight, height, start }) {
    const zeros = start.map(() => 0);
    const pieces = start.map((_, i) => separable(waves(height), zeros.with(i, weight)));
    const slope = 1 - SINC_DEPTH * height;
    const constants = {
      n: start.length,
      L: safelyAbove(2 * weight * (1 + height)),
      mu: safelyBelow((2 * weight * slope * slope) / (1 + height)),
      S: 0,
    };
    return { ...planted(pieces, { minimizer: zeros, start }, constants), componentMinimum: (A) => A.of(0) };
  },
});
