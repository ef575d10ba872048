import { scenario } from 'boundlab/define';
import { diagonalQuadratic, huberLink, positive, real, record, separable, sumObjective } from 'boundlab/functions';
import { HUBER } from '../shared/formulas.ts';

/**
 * `f(x) = mu/2*x^2 + (L - mu)*huber(x, kink)`, with the curvature L up to the kink and mu beyond. Methods that estimate
 * the curvature from their last step can cycle on it.
 * @experimental
 */
export const ridgedHuber = scenario({
  title: 'Huber function plus ridge',
  formula: `f(x) = mu*x^2/2 + (L - mu)*huber(x, kink), ${HUBER}`,
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  instance: record({ L: positive(1, 10), mu: positive(0.05, 1), kink: positive(0.01, 10), start: real(-10, 10) }),

  // The weight L - mu is decreased slightly, so that its rounding cannot make the curvature exceed L.
  build: ({ L, mu, kink, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: sumObjective([
      diagonalQuadratic([mu]),
      separable(huberLink(kink), [(L - mu) * (1 - 2 * Number.EPSILON)]),
    ]),
    constants: { mu, L },
  }),
});
