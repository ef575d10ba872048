/** Nonsmooth losses on which one replaced example sends a run along other coordinates. */

import { scenario } from 'boundlab/define';
import { integer, linear, maxOfAffineObjective, meanObjective, positive, record, roundedUp } from 'boundlab/functions';

/**
 * A run on the first loss stays at 0. One step on the second raises all coordinates above the margin, and each later
 * step lowers only one of them. After t steps, the two runs are about sqrt(t) step sizes apart.
 *
 * @experimental
 * @see Bassily, Feldman, Guzmán and Talwar (2020), "Stability of stochastic gradient descent on nonsmooth convex
 *   losses".
 */
export const coordinateMaxima = scenario({
  title: 'Maximum of many coordinates',
  formula: 'f_i(x) = max(0, max_j x_j - margin) if i = 1 else -push*sum_j x_j/sqrt(d)',
  satisfies: ['finite-sum(n)', 'convex@each', 'lipschitz(G)@each'],
  experimentOnly: true,
  instance: record({ d: integer(1, 64), margin: positive(1e-9, 1), push: positive(1e-3, 1) }),

  build({ d, margin, push }) {
    const start = new Array<number>(d).fill(0);
    const axes = start.map((_, j) => start.with(j, 1));
    const components = [
      maxOfAffineObjective([start, ...axes], [0, ...start.map(() => margin)]),
      linear(start.map(() => -push / Math.sqrt(d))),
    ];
    return {
      dim: d,
      start,
      objective: meanObjective(components),
      components,
      constants: { n: 2, G: Math.max(1, roundedUp(push)) },
    };
  },
});
