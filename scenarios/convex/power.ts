import { scenario } from 'boundlab/define';
import { positive, real, record, separable } from 'boundlab/functions';
import { absolutePower } from '../shared/functions/links.ts';

/**
 * `f(x) = |x|^power` for 1 < power < 2. It is convex and differentiable, but not smooth at its minimizer 0.
 * @experimental
 */
export const power = scenario({
  title: 'Power of the absolute value',
  formula: 'f(x) = |x|^power',
  satisfies: ['convex', 'minimizer'],
  instance: record({ power: positive(1.1, 1.9), start: real(-10, 10) }),

  build({ power, start }) {
    return {
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(absolutePower(power), [1]),
    };
  },
});
