/** Compressors that send everything or nothing. They can be arbitrarily weak in one dimension. */

import { compressor } from 'boundlab/define';
import { type Field, generatedAs, positive, record, type Scalar, type Stream, safelyBelow } from 'boundlab/functions';

const common = {
  experimentOnly: true,
  instance: record({ period: generatedAs(positive(1, 4), positive(1, 1e9)) }),
  scaling: { period: 'compression' },
} as const;

/** Sends `factor*x` with the probability `1/period`, and otherwise 0. */
const sending = (period: number, factor: number) => ({
  rarity: period,
  compress(A: Field, x: readonly Scalar[], out: Scalar[], stream: Stream): void {
    const weight = A.of(stream.index(period) === 0 ? factor : 0);
    for (let i = 0; i < out.length; i++) out[i] = A.mul(weight, x[i]);
  },
});

/** Sends the whole vector with the probability `1/period`, and otherwise nothing. @experimental */
export const rareMessages = compressor({
  title: 'The whole vector with the probability 1/period',
  satisfies: ['contraction(delta)'],
  ...common,
  build(instance) {
    const period = Math.round(instance.period);
    return { constants: { delta: period === 1 ? 1 : safelyBelow(1 / period) }, ...sending(period, 1) };
  },
});

/** {@link rareMessages}, multiplied by `period` so that it is unbiased. @experimental */
export const scaledRareMessages = compressor({
  title: 'The vector times period, with the probability 1/period',
  satisfies: ['unbiased-compressor(omega)'],
  ...common,
  build(instance) {
    const period = Math.round(instance.period);
    return { constants: { omega: period - 1 }, ...sending(period, period) };
  },
});
