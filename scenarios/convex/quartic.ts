import { scenario } from 'boundlab/define';
import { positive, real, record, safelyAbove, separable } from 'boundlab/functions';
import { quartic as link } from '../shared/functions/links.ts';

/**
 * `f(x) = weight*x^4/4`. It is convex, too flat at its minimizer 0 for a linear rate, and smooth only on sublevel sets.
 * @experimental
 */
export const quartic = scenario({
  title: 'Quartic of one variable',
  formula: 'f(x) = weight*x^4/4',
  satisfies: ['convex', 'minimizer', 'sublevel-smooth(L)'],
  instance: record({ weight: positive(0.1, 10), start: real(-3, 3) }),

  build({ weight, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(link, [weight]),
      constants: { L: safelyAbove(3 * weight * Math.max(start ** 2, 1e-6)) },
    };
  },
});
