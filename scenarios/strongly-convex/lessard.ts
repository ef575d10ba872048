import { scenario } from 'boundlab/define';
import { positive, real, record } from 'boundlab/functions';
import { threeSlopes } from '../shared/functions/threeSlopes.ts';

/**
 * The function with the derivative `25*mu*x` up to s, `mu*(x + 24*s)` up to 2s, and `25*mu*x - 24*mu*s` beyond, for s =
 * `kink`. The heavy-ball method that is tuned for quadratics converges to a 3-cycle from `start` in [3.07, 3.46], in
 * units of s.
 *
 * @experimental
 * @see Lessard, Recht and Packard (2016), arXiv:1408.3595.
 */
export const lessard = scenario({
  title: 'Piecewise quadratic with three slopes',
  formula: "f(0) = f'(0) = 0, f''(x) = mu for kink < x < 2*kink, else 25*mu",
  satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'three-slopes(s)'],
  instance: record({ mu: positive(0.1, 10), kink: positive(0.1, 10), start: real(0, 4) }),

  build({ mu, kink, start }) {
    const L = 25 * mu;
    return {
      dim: 1,
      start: [start * kink],
      minimizer: [0],
      minimum: 0,
      objective: threeSlopes(L, mu, kink),
      constants: { mu, L, s: kink },
    };
  },
});
