import { compressor } from 'boundlab/define';
import { record } from 'boundlab/functions';
import { dimensionOf } from './shared/dimension-of.ts';

/**
 * The one-bit compressor `C(x) = |x|_1/d*sign(x)`, with sign(0) = 0. Since `|C(x) - x|^2 <= |x|^2 - |x|_1^2/d`, it has
 * delta = 1/d.
 *
 * @experimental
 * @see Karimireddy et al. (2019), arXiv:1901.09847.
 */
export const scaledSign = compressor({
  title: 'Scaled sign',
  satisfies: ['contraction(delta)'],
  instance: record({}),

  build(_instance, problem) {
    const dim = dimensionOf(problem);
    return {
      constants: { delta: 1 / dim },
      compress(A, x, out) {
        let sum = A.of(0);
        for (let i = 0; i < dim; i++) sum = A.add(sum, A.abs(x[i]));
        const mean = A.div(sum, A.of(dim));
        for (let i = 0; i < dim; i++) out[i] = A.mul(mean, A.of(A.compare(x[i], A.of(0))));
      },
    };
  },
});
