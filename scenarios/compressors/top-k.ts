import { compressor } from 'boundlab/define';
import { record } from 'boundlab/functions';
import { dimensionOf, entriesKept } from './shared/dimension-of.ts';

/**
 * Keeps the k = `entries` entries of largest magnitude, and the first at a tie. It has delta = k/d, which equal
 * magnitudes attain.
 *
 * @experimental
 * @see Stich, Cordonnier and Jaggi (2018), arXiv:1809.07599.
 */
export const topK = compressor({
  title: 'Top-k',
  satisfies: ['contraction(delta)'],
  instance: record({ entries: entriesKept }),

  build({ entries }, problem) {
    const dim = dimensionOf(problem);
    const k = Math.min(entries, dim);
    return {
      constants: { delta: k / dim },
      compress(A, x, out) {
        const order = Array.from({ length: dim }, (_, i) => i).sort(
          (i, j) => A.compare(A.abs(x[j]), A.abs(x[i])) || i - j,
        );
        const dropped = new Set(order.slice(k));
        for (let i = 0; i < dim; i++) out[i] = dropped.has(i) ? A.of(0) : x[i];
      },
    };
  },
});
