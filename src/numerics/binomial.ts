/** The binomial distribution, and a sampler for many trials. */

import type { Stream } from './random.ts';

/** The binomial distribution: the number X of successes in n independent trials. */
export interface Binomial {
  /** probability[x] = P(X = x), x = 0, ..., n. */
  readonly probability: Float64Array;
  /** Returns P(X <= x) for any real x. */
  atMost(x: number): number;
  /** Returns the smallest x with P(X <= x) >= u. For u uniform on (0, 1), this is a sample of X. */
  quantile(u: number): number;
}

/**
 * Computes the binomial distribution with n trials and the success probability p, from the ratios of adjacent
 * probabilities, starting at the mode. The relative error of a probability is at most about 2n machine epsilons.
 * @experimental
 */
export function binomial(n: number, p: number): Binomial {
  const probability = new Float64Array(n + 1);
  const mode = Math.min(n, Math.floor((n + 1) * p));
  const odds = p / (1 - p);
  probability[mode] = 1;
  for (let x = mode; x < n; x++) probability[x + 1] = ((probability[x] * (n - x)) / (x + 1)) * odds;
  for (let x = mode; x > 0; x--) probability[x - 1] = (probability[x] * x) / (n - x + 1) / odds;
  const total = probability.reduce((sum, weight) => sum + weight, 0);
  const cumulative = new Float64Array(n + 1);
  let sum = 0;
  for (let x = 0; x <= n; x++) cumulative[x] = sum += probability[x] /= total;
  return {
    probability,
    atMost: (x) => (x < 0 ? 0 : cumulative[Math.min(n, Math.floor(x))]),
    quantile(u) {
      let low = 0;
      let high = n;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (cumulative[middle] < u) low = middle + 1;
        else high = middle;
      }
      return low;
    },
  };
}

/** Up to this many trials are drawn one by one. */
const FEW_TRIALS = 16;

/**
 * Samples the number of successes in O(log n) steps. It counts the n uniform numbers below p. Their median has a beta
 * distribution, and settles half of them.
 *
 * @see Devroye (1986), Non-Uniform Random Variate Generation, Chapter X.4.
 */
export function sampleBinomial(n: number, p: number, stream: Stream): number {
  if (n <= FEW_TRIALS) {
    let successes = 0;
    for (let i = 0; i < n; i++) successes += Number(stream.uniform() < p);
    return successes;
  }
  const rank = Math.ceil(n / 2);
  const below = sampleGamma(rank, stream);
  const median = below / (below + sampleGamma(n + 1 - rank, stream));
  if (median >= p) return sampleBinomial(rank - 1, p / median, stream);
  return rank + sampleBinomial(n - rank, (p - median) / (1 - median), stream);
}

/** The method of Marsaglia and Tsang (2000), for a shape of at least 1. */
function sampleGamma(shape: number, stream: Stream): number {
  const d = shape - 1 / 3;
  for (;;) {
    const z = stream.normal();
    const root = 1 + z / Math.sqrt(9 * d);
    const v = root * root * root;
    if (v > 0 && Math.log(stream.uniform()) < (z * z) / 2 + d * (1 - v + Math.log(v))) return d * v;
  }
}
