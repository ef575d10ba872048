import { choice, record } from '../../src/problems/generators.js';
import { compressor } from '../../src/problems/scenario.js';

/** C(x) = (1 - r) x: loses the share r of every vector, always in its direction. What is held back adds up as fast as it can. */
export const shrink = compressor({
  title: 'A part of the vector itself',
  satisfies: 'contraction',
  instance: record({ lost: choice(0.5, 0.25, 0.75, 0.875) }),

  build: ({ lost }) => ({
    facts: { contraction: [1 - lost * lost] },
    compress(A, x, out) {
      const kept = A.of(1 - lost);
      for (let i = 0; i < out.length; i++) out[i] = A.mul(kept, x[i]);
    },
  }),
});
