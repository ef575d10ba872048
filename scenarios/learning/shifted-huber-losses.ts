/** Convex, smooth and Lipschitz losses that are nonnegative. */

import { scenario } from 'boundlab/define';
import {
  huberLink,
  list,
  meanObjective,
  positive,
  real,
  record,
  safelyAbove,
  separable,
  shifted,
  table,
} from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

/**
 * Huber losses with the minimum 0 at each of the `examples`. Far from the examples they are linear, so the runs of SGD
 * on two samples separate as fast as on {@link linearLosses}.
 * @experimental
 */
export const shiftedHuberLosses = scenario({
  title: 'Shifted Huber losses',
  formula: `f_i(x) = L*sum_j huber(x_j - examples_ij, kink), ${HUBER}`,
  satisfies: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each', 'nonnegative@each'],
  onlyFor: [['nonnegative']],
  instance: record(
    {
      examples: table('n', 'd', real(-4, 4)),
      L: positive(0.1, 10),
      kink: positive(0.01, 2),
      start: list('d', real(-2, 2)),
    },
    { n: [2, 3], d: [1, 2] },
  ),

  build({ examples, L, kink, start }) {
    const weights = start.map(() => L);
    const components = examples.map((example) => shifted(separable(huberLink(kink), weights), example));
    return {
      dim: start.length,
      start,
      objective: meanObjective(components),
      components,
      constants: { n: examples.length, L, G: safelyAbove(L * kink * Math.sqrt(start.length)) },
    };
  },
});
