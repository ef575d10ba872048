/**
 * Piecewise geometric sequences in [-1, 1], described by positive numbers that a search can tune.
 *
 * Segment i has four fields. `length<i>` is relative to the other lengths, so a sequence keeps its shape at every
 * horizon. `level<i>` is its largest absolute value, relative to the other levels. The logarithm of the absolute value
 * rises by `growth<i> - 1/growth<i>` over the segment. The entries are negative if `sign<i>` is below 1.
 */

import { maxOf } from '../../common/arrays.ts';

type Exponents = readonly [low: number, high: number];

const SEGMENTS = [1, 2, 3];
const EXPONENTS: Readonly<Record<string, Exponents>> = {
  length: [-1, 0],
  level: [-2, 0],
  growth: [-1, 1],
  sign: [-1, 1],
};
/** Entries stay within this many powers of e of their level, so that their squares do not underflow. */
const MAX_DECAY = 60;

/** The range [R^low, R^high] of each field, where R grows with the size of the search. */
export const SEGMENT_FIELDS: Readonly<Record<string, Exponents>> = Object.fromEntries(
  SEGMENTS.flatMap((i) => Object.entries(EXPONENTS).map(([name, range]) => [name + i, range])),
);

/** Builds the sequence with `length` entries from the values of `SEGMENT_FIELDS`. */
export function segmentSequence(fields: Readonly<Record<string, number>>, length: number): number[] {
  const totalLength = SEGMENTS.reduce((sum, i) => sum + fields[`length${i}`], 0);
  const topLevel = maxOf(SEGMENTS.map((i) => fields[`level${i}`]));
  const entries: number[] = [];
  let end = 0;
  for (const i of SEGMENTS) {
    end += fields[`length${i}`];
    const count = Math.round((length * end) / totalLength) - entries.length;
    const growth = fields[`growth${i}`];
    const rate = (growth - 1 / growth) / count;
    const sign = fields[`sign${i}`] < 1 ? -1 : 1;
    const peak = (sign * fields[`level${i}`]) / topLevel;
    const peakIndex = rate > 0 ? count - 1 : 0;
    for (let t = 0; t < count; t++) entries.push(peak * Math.exp(Math.max(-MAX_DECAY, rate * (t - peakIndex))));
  }
  return entries;
}
