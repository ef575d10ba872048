import { roundedDown } from '../../src/numerics/gram.js';
import { saturating } from '../../src/problems/functions/links.js';
import { separable } from '../../src/problems/functions/ridges.js';
import { positive, real, record } from '../../src/problems/generators.js';
import { scenario } from '../../src/problems/scenario.js';

/**
 * f(x) = weight x^2/(1 + x^2), as robust losses are: not convex, and flat far away, but the gradient always points home.
 * x f'(x) = 2/(1 + x^2) f(x). Minimizer 0, minimum 0, L = 2 weight.
 */
export const saturatingSquare = scenario({
  title: 'A square that saturates',
  satisfies: 'smooth minimizer quasar-convex',
  instance: record({ weight: positive(0.1, 10), start: real(-10, 10) }),

  build({ weight, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(saturating, [weight]),
      facts: {
        smooth: [2 * weight],
        minimizer: [],
        'quasar-convex': [roundedDown(Math.min(1, 2 / (1 + start ** 2)))],
      },
    };
  },
});
