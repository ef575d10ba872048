import { scenario } from 'boundlab/define';
import { boxSet, positive, real, record, separable } from 'boundlab/functions';
import { waves } from '../shared/functions/links.ts';

/**
 * `f(x) = weight*(x^2 + 12*sin(x)^2)`, with the minimum 0 at 0 and `L = 26*weight`. It grows quadratically, but has
 * spurious local minima.
 * @experimental
 */
export const wavyBowl = scenario({
  title: 'Quadratic plus waves, with local minima',
  formula: 'f(x) = weight*(x^2 + 12*sin(x)^2)',
  satisfies: ['smooth(L)', 'minimizer', 'quadratic-growth(mu)', 'constrained'],
  instance: record({ weight: positive(0.1, 10), start: real(-20, 20) }),

  build({ weight, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(waves(12), [weight]),
      proximal: boxSet([Number.NEGATIVE_INFINITY], [Number.POSITIVE_INFINITY]),
      constants: { L: 26 * weight, mu: 2 * weight },
    };
  },
});
