import { scenario } from 'boundlab';
import { positive, real, record, safelyBelow, separable } from 'boundlab/functions';
import { wavySquare as link } from 'boundlab/internal';

/**
 * A PL constant of t^2 + 3 sin^2 t: the least of f'^2 / (2 f) is 0.17549... Certified in test/scenarios/pl.slow.ts, by
 * a grid with a Lipschitz constant for |t| <= 5 and (2|t| - 3)^2 >= 2 mu (t^2 + 3) beyond.
 */
export const WAVY_MU = 0.175;

/** A constant of quasar-convexity of the same function: the least value of t f'(t)/f(t) is 0.496. */
export const WAVY_GAMMA = 0.45;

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
