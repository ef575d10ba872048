import { scenario } from 'boundlab/define';
import { positive, real, record, safelyBelow, separable } from 'boundlab/functions';
import { wavySquare as link, WAVY_MU } from '../shared/functions/links.ts';

/**
 * The nonconvex PL function `f(x) = weight*(x^2 + 3*sin(x)^2)`, with the minimum 0 at 0 and `L = 8*weight`.
 *
 * @experimental
 * @see Karimi, Nutini and Schmidt (2016), arXiv:1608.04636.
 */
export const wavySquare = scenario({
  title: 'The PL function x^2 + 3 sin^2 x',
  formula: 'f(x) = weight*(x^2 + 3*sin(x)^2)',
  satisfies: ['smooth(L)', 'pl(mu)', 'minimizer', 'nearest-minimizer', 'nonnegative'],
  instance: record({ weight: positive(0.1, 10), start: real(-30, 30) }),

  build({ weight, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(link, [weight]),
      constants: { L: 8 * weight, mu: safelyBelow(WAVY_MU * weight) },
    };
  },
});
