import { roundedUp } from '../../src/problems/functions/noiseFacts.js';
import { real, record } from '../../src/problems/generators.js';
import { noise } from '../../src/problems/scenario.js';

/** g = (1 + s) grad f(x) with s = size or -size, as likely: noise that dies with the gradient. rho = 1 + size^2. */
export const multiplicative = noise({
  title: 'Noise proportional to the gradient',
  satisfies: 'unbiased strong-growth',
  instance: record({ size: real(0, 3) }),

  build: ({ size }) => ({
    facts: { unbiased: [], 'strong-growth': [roundedUp(1 + size * size)] },
    dependent(A, g, stream) {
      const factor = A.of(1 + size * stream.sign());
      for (let i = 0; i < g.length; i++) g[i] = A.mul(factor, g[i]);
    },
  }),
});
