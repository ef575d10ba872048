import { dot } from '../../src/problems/functions/fieldVectors.js';
import { unbiasedFacts } from '../../src/problems/functions/noiseFacts.js';
import { positive, record } from '../../src/problems/generators.js';
import { noise } from '../../src/problems/scenario.js';

/**
 * g = (1 + sigma z / ||grad f(x)||) grad f(x) with z ~ N(0, 1): noise that depends on the point, all of it along the gradient. None
 * where that is 0, so the variance is at most sigma2, as every fact says, and no more than that.
 */
export const alongGradient = noise({
  title: 'Gaussian noise along the gradient',
  satisfies: 'unbiased bounded-variance bounded-second-moment',
  instance: record({ sigma2: positive(1e-3, 100) }),

  build({ sigma2 }, problem) {
    const deviation = Math.sqrt(sigma2) * (1 - 2 * Number.EPSILON);
    return {
      facts: unbiasedFacts(problem!, sigma2),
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
