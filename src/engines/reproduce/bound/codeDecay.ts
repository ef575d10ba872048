/**
 * Finds out from the values of a bound function how it falls with k. `boundDecay.ts` reads this from a formula.
 *
 * The falls of c*r^k + floor over consecutive intervals of equal length have a constant quotient. For a power of k, the
 * logarithms of the first two quotients differ by a factor of about 1.5.
 */

import { pow } from '../../../numerics/pow.ts';

type Bound = (k: number) => number;

export interface Decay {
  /** The logarithm of the factor per iteration, or NaN if the fall is not geometric. */
  readonly slope: number;
  readonly floor: number;
  /** The bound, continued beyond the iterations at which it was called. It serves only to plan an experiment. */
  readonly continued: Bound;
}

/** The first interval. Four of them are within the depth of the stack, if the function is recursive. */
const LONGEST = 1024;

/** A function is called only up to four times this length. */
const FARTHEST = 2 ** 18;

/**
 * Finds the factor and the floor of a bound.
 *
 * @param endsGeometric - Whether the bound is known to have a linear rate, from other values of its constants. It may
 *   still begin like a power of k, as min(r^k, 1/k) does, and is then followed further.
 */
export function decayOf(bound: Bound, endsGeometric = false): Decay {
  const early = decayWithin(bound, LONGEST);
  for (let length = 2 * LONGEST; endsGeometric && Number.isNaN(early.slope) && length <= FARTHEST; length *= 2) {
    const late = decayWithin(bound, length, length);
    if (late.slope < 0) return late;
  }
  return early;
}

/** Examines the longest of the intervals over which the bound falls. */
function decayWithin(bound: Bound, longest: number, shortest = 1): Decay {
  for (let length = longest; length >= shortest; length /= 2) {
    const end = 4 * length;
    const a = bound(length);
    const b = bound(2 * length);
    const c = bound(3 * length);
    const last = bound(end);
    if (!(Number.isFinite(a) && last > 1e-200 && c - last > 1e-9 * last)) continue;
    const quotient = (c - last) / (b - c);
    const mismatch = Math.abs(Math.log((b - c) / (a - b)) / Math.log(quotient) - 1);
    const beyond = (late: Bound) => (k: number) => (k <= end ? bound(k) : late(k));
    if (!(mismatch < 0.05))
      return { slope: Number.NaN, floor: 0, continued: beyond((k) => last * pow(k / end, Math.log2(last / b))) };
    const slope = Math.log(quotient) / length;
    const limit = last - ((c - last) * quotient) / (1 - quotient);
    const floor = limit > Math.max(1e-6, 10 * mismatch) * last ? limit : 0;
    return { slope, floor, continued: beyond((k) => floor + (last - floor) * Math.exp(slope * (k - end))) };
  }
  return { slope: Number.NaN, floor: 0, continued: (k) => bound(Math.min(k, 4 * LONGEST)) };
}
