import { scenario } from 'boundlab/define';
import { positive, real, record, safelyBelow, separable } from 'boundlab/functions';
import { saturating } from '../shared/functions/links.ts';

/**
 * The robust loss `f(x) = weight*x^2/(1 + x^2)`, with the minimum 0 at 0 and `L = 2*weight`. It is nonconvex and flat
 * far away, and satisfies `x*f'(x) = 2/(1 + x^2)*f(x)`.
 * @experimental
 */
export const saturatingSquare = scenario({
  title: 'A square that saturates',
  formula: 'f(x) = weight*x^2/(1 + x^2)',
  satisfies: ['smooth(L)', 'minimizer', 'quasar-convex(gamma)', 'bounded-above(F)'],
  instance: record({ weight: positive(0.1, 10), start: real(-10, 10) }),

  build({ weight, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(saturating, [weight]),
      constants: { L: 2 * weight, gamma: safelyBelow(Math.min(1, 2 / (1 + start ** 2))), F: weight },
    };
  },
});
