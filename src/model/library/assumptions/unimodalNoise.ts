/** The assumption that the gradient noise is symmetric and unimodal, with a statistical test of both properties. */

import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';

const DRAWS = 20000;
/**
 * The number of bins in a histogram of the absolute noise, up to four standard deviations. The counts must not rise
 * significantly from one bin to the next.
 */
const BINS = 12;

export const unimodalNoise = assumption({
  axis: 'noise',
  definition:
    'Unimodal symmetric noise: each coordinate of g - grad f(x) has a symmetric unimodal distribution with ' +
    'standard deviation at most sigma.',
  statement:
    'Let each coordinate of the noise $\\xi = g(x) - \\nabla f(x)$ have a distribution that is unimodal and ' +
    'symmetric about 0, with $\\mathbb{E}[\\xi_i^2] \\le #1^2$',
  constants: [{ symbol: 'sigma', dimension: 'F/X', is: 'upper' }],
  implies: [implication(['unimodal-noise'], 'symmetric-noise', () => [])],
  audit({ noise }, [sigma], stream) {
    const { additive } = noise ?? {};
    if (!additive) return 'the noise is not additive';
    const worst = additive.variance.findIndex((variance) => variance > sigma ** 2 * (1 + 1e-9));
    if (worst >= 0) return `coordinate ${worst} has variance ${additive.variance[worst]}`;
    const deviation = Math.sqrt(additive.variance[0]);
    const counts = new Array<number>(BINS).fill(0);
    let balance = 0;
    for (let draw = 0; draw < DRAWS; draw++) {
      const drawn = new Float64Array(additive.variance.length);
      additive.add(drawn, stream);
      const [value] = drawn;
      if (deviation === 0) continue;
      balance += Math.sign(value);
      const bin = Math.floor((Math.abs(value) / deviation) * (BINS / 4));
      if (bin < BINS) counts[bin]++;
    }
    if (Math.abs(balance) > 6 * Math.sqrt(DRAWS)) return `of ${DRAWS} draws ${balance} more are positive than negative`;
    const rise = counts.findIndex((count, i) => i > 0 && count - counts[i - 1] > 6 * Math.sqrt(count + counts[i - 1]));
    return rise >= 0 ? `it is denser at ${(4 * rise) / BINS} standard deviations than nearer to 0` : undefined;
  },
});
