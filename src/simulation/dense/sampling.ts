/** Draws the random variables of a theorem about data. */

import type { Distribution } from '../../language/ir/nodes.js';
import type { Stream } from '../../numerics/random.js';
import { listOf } from './values.js';

type Sample = number | Sample[];

/** Samplers of one entry. The ends are those of a range of integers. */
export const SAMPLERS: Readonly<
  Record<Exclude<Distribution, 'permutation'>, (random: Stream, first: number, last: number) => number>
> = {
  normal: (random) => random.normal(),
  uniform: (random) => random.uniform(),
  exponential: (random) => -Math.log(random.uniform()),
  signs: (random) => random.sign(),
  integers: (random, first, last) => first + random.index(last - first + 1),
};

/** Draws an array of the given sizes, whose entries are independent unless it is a permutation. */
export function sample(
  distribution: Distribution,
  ends: readonly number[],
  sizes: readonly number[],
  random: Stream,
): Sample {
  if (distribution === 'permutation') return shuffled(sizes[0], random);
  const entry = (): Sample => SAMPLERS[distribution](random, ends[0], ends[1]);
  return sizes.reduceRight((inner, size) => () => listOf(size, inner), entry)();
}

/** The Fisher-Yates shuffle of 1 to n. */
function shuffled(n: number, random: Stream): number[] {
  const all = listOf(n, (i) => i);
  for (let i = n - 1; i > 0; i--) {
    const j = random.index(i + 1);
    [all[i], all[j]] = [all[j], all[i]];
  }
  return all;
}
