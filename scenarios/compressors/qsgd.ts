/** QSGD, the unbiased stochastic quantizer of Alistarh et al. (2017). */

import { compressor } from 'boundlab/define';
import { count, record } from 'boundlab/functions';
import { dimensionOf } from './shared/dimension-of.ts';
import { qsgdOutcomes } from './shared/qsgdOutcomes.ts';

/**
 * QSGD stochastic quantization with s = `levels`. It is unbiased with `omega = min(d/(4*s^2), sqrt(d)/s)`, because each
 * entry's rounding variance is at most 1/4, and their sum is at most `s*sqrt(d)`.
 *
 * @experimental
 * @see Alistarh et al. (2017), arXiv:1610.02132.
 */
export const qsgd = compressor({
  title: 'QSGD stochastic quantization',
  satisfies: ['unbiased-compressor(omega)'],
  instance: record({ levels: count(1, 16) }),

  build({ levels }, problem) {
    const dim = dimensionOf(problem);
    const omega = Math.min(dim / (4 * levels ** 2), Math.sqrt(dim) / levels);
    return {
      constants: { omega },
      compress(A, x, out, stream) {
        for (const [i, { near, far, probability }] of qsgdOutcomes(A, x, levels).entries())
          out[i] = A.compare(A.of(stream.uniform()), probability) < 0 ? far : near;
      },
    };
  },
});
