/** Convex, smooth and Lipschitz losses with values in [0, M] on a feasible set. */

import { scenario } from 'boundlab/define';
import {
  boxSet,
  huberLink,
  list,
  meanObjective,
  positive,
  real,
  record,
  roundedUp,
  safelyAbove,
  separable,
  shifted,
} from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

const huber = (t: number, kink: number): number => (t <= kink ? (t * t) / 2 : kink * (t - kink / 2));

/**
 * Huber losses of one variable on `[-radius, radius]`, with their minima at `centers_i` and `-centers_i`. At an end of
 * the interval, the losses of one pair can be 0 and M, which is the largest variance that the bound allows. `start`
 * ranges from -1 at the lower end to 1 at the upper end.
 * @experimental
 */
export const boundedHuberLosses = scenario({
  title: 'Huber losses on an interval',
  formula: `f_i(x) = L*huber(x - examples_i, kink) for -radius <= x <= radius, ${HUBER}`,
  formulaData: ({ centers, L, kink, radius }) => ({ examples: examplesOf(centers, radius), L, kink, radius }),
  satisfies: [
    'finite-sum(n)',
    'convex@each',
    'smooth(L)@each',
    'lipschitz(G)@each',
    'nonnegative@each',
    'bounded-components-on-set(M)',
    'constrained',
    'bounded-set(diam)',
    'feasible-radius(R)',
  ],
  onlyFor: [['bounded-components-on-set']],
  instance: record(
    {
      centers: list('n', positive(0.05, 4)),
      L: positive(0.1, 10),
      kink: positive(0.01, 2),
      radius: positive(0.1, 4),
      start: real(-1, 1),
    },
    { n: [1, 2] },
  ),

  build({ centers, L, kink, radius, start }) {
    const examples = examplesOf(centers, radius);
    const components = examples.map((example) => shifted(separable(huberLink(kink), [L]), [example]));
    const losses = (x: number): number[] => examples.map((example) => L * huber(Math.abs(x - example), kink));
    return {
      dim: 1,
      start: [start * radius],
      // The examples are symmetric.
      minimizer: [0],
      minimum: losses(0).reduce((sum, loss) => sum + loss) / examples.length,
      objective: meanObjective(components),
      components,
      proximal: boxSet([-radius], [radius]),
      constants: {
        n: examples.length,
        L,
        G: safelyAbove(L * kink),
        M: safelyAbove(losses(radius).reduce((a, b) => Math.max(a, b))),
        diam: roundedUp(2 * radius),
        R: radius,
      },
    };
  },
});

function examplesOf(centers: readonly number[], radius: number): number[] {
  return centers.flatMap((center) => [center * radius, -center * radius]);
}
