/** Random sparsification, with and without rescaling. */

import { compressor } from 'boundlab/define';
import { record, type Scalar, type Stream } from 'boundlab/functions';
import { dimensionOf, entriesKept } from './shared/dimension-of.ts';

/** Returns a function that keeps k uniformly random entries out of `dim`, and sets the others to zero. */
function selection(k: number, dim: number): (out: Scalar[], zero: Scalar, stream: Stream) => void {
  const order = Array.from({ length: dim }, (_, i) => i);
  return (out, zero, stream) => {
    for (let i = 0; i < dim; i++) order[i] = i;
    // A partial Fisher-Yates shuffle selects the kept entries or the dropped ones, whichever are fewer.
    const fewer = Math.min(k, dim - k);
    for (let i = 0; i < fewer; i++) {
      const j = i + stream.index(dim - i);
      [order[i], order[j]] = [order[j], order[i]];
    }
    const [from, to] = k < dim - k ? [fewer, dim] : [0, fewer];
    for (let i = from; i < to; i++) out[order[i]] = zero;
  };
}

const instance = record({ entries: entriesKept });

/**
 * Keeps k = `entries` random entries. It is a contraction with exactly delta = k/d for every vector.
 *
 * @experimental
 * @see Stich, Cordonnier and Jaggi (2018), arXiv:1809.07599.
 */
export const randomK = compressor({
  title: 'Random-k, unscaled',
  satisfies: ['contraction(delta)'],
  instance,

  build({ entries }, problem) {
    const dim = dimensionOf(problem);
    const k = Math.min(entries, dim);
    const select = selection(k, dim);
    return {
      constants: { delta: k / dim },
      compress(A, x, out, stream) {
        for (let i = 0; i < dim; i++) out[i] = x[i];
        select(out, A.of(0), stream);
      },
    };
  },
});

/**
 * Keeps k = `entries` random entries and multiplies them by d/k. It is unbiased with exactly omega = d/k - 1 for every
 * vector. @experimental
 */
export const scaledRandomK = compressor({
  title: 'Random-k, scaled to be unbiased',
  satisfies: ['unbiased-compressor(omega)'],
  instance,

  build({ entries }, problem) {
    const dim = dimensionOf(problem);
    const k = Math.min(entries, dim);
    const select = selection(k, dim);
    return {
      constants: { omega: dim / k - 1 },
      compress(A, x, out, stream) {
        const factor = A.div(A.of(dim), A.of(k));
        for (let i = 0; i < dim; i++) out[i] = A.mul(factor, x[i]);
        select(out, A.of(0), stream);
      },
    };
  },
});
