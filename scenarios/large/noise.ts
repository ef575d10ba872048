/** The gradient noise of the spectral and ring families. */
import { boundedFacts, roundedUp, unbiasedFacts } from '../../src/problems/functions/noiseFacts.js';
import { positive, record } from '../../src/problems/generators.js';
import { noise } from '../../src/problems/scenario.js';

/** Signs that are taken from one random number. */
const BITS = 30;

/** Adds +size or -size to each coordinate, independently: bounded noise of variance d size^2. */
export const coordinateSigns = noise({
  title: 'Random sign in each coordinate',
  satisfies:
    'unbiased bounded-variance bounded-second-moment additive-noise symmetric-noise bounded-noise surely-bounded-gradient',
  demoOnly: true,
  instance: record({ size: positive(0.01, 100) }),

  build(instance, problem) {
    const { dim } = problem!;
    // In single precision the square is exact.
    const size = Math.fround(instance.size);
    const sigma2 = dim * size * size;
    return {
      facts: {
        ...unbiasedFacts(problem!, sigma2),
        ...boundedFacts(problem!, roundedUp(size * Math.sqrt(dim))),
        'additive-noise': [sigma2],
        'symmetric-noise': [],
      },
      additive: {
        variance: new Array<number>(dim).fill(size * size),
        add(to, stream) {
          for (let from = 0; from < dim; from += BITS) {
            const end = Math.min(dim, from + BITS);
            let bits = stream.index(1 << (end - from));
            for (let i = from; i < end; i++, bits >>= 1) to(i, size * (2 * (bits & 1) - 1));
          }
        },
      },
    };
  },
});
