import { noise } from 'boundlab/define';
import { positive, record } from 'boundlab/functions';
import { dot } from 'boundlab/internal';
import { varianceBounds } from '../shared/functions/noiseBounds.ts';

/**
 * Gaussian noise of the variance `sigma2` in the direction of the gradient. There is no noise at a stationary point, so
 * the variance is only an upper bound.
 * @experimental
 */
export const alongGradient = noise({
  title: 'Gaussian noise along the gradient',
  satisfies: ['unbiased', 'bounded-variance(sigma2)', 'bounded-second-moment(G)'],
  instance: record({ sigma2: positive(1e-3, 100) }),

  build({ sigma2 }, problem) {
    const deviation = Math.sqrt(sigma2) * (1 - 2 * Number.EPSILON);
    return {
      constants: varianceBounds(problem!, sigma2),
      dependent(A, g, stream) {
        const length = A.sqrt(dot(A, g, g));
        const size = A.of(deviation * stream.normal());
        if (A.compare(length, A.of(0)) === 0) return;
        const factor = A.add(A.of(1), A.div(size, length));
        for (let i = 0; i < g.length; i++) g[i] = A.mul(factor, g[i]);
      },
    };
  },
});
