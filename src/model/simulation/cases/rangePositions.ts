/** Converts between values and their positions in a range, which go from 0 at its lower end to 1 at its upper end. */
import * as fc from 'fast-check';
import { pow } from '../../../numerics/pow.ts';

/** A range whose ends have been evaluated. */
export interface NumericRange {
  readonly low: number;
  readonly high: number;
  readonly open?: { readonly low: boolean; readonly high: boolean };
  readonly scale: 'linear' | 'log';
  readonly isInteger?: boolean;
}

/** An open end is tested at this distance from it, as a fraction of the range. */
const OPEN_MARGIN = 1e-3;

const RESOLUTION = 2 ** 30;

const INTERIOR = fc
  .noBias(fc.integer({ min: 0, max: RESOLUTION }))
  .map((step) => OPEN_MARGIN + ((1 - 2 * OPEN_MARGIN) * step) / RESOLUTION);

const withEnds = (weight: number): fc.Arbitrary<number> =>
  fc.oneof({ weight, arbitrary: INTERIOR }, fc.constant(0), fc.constant(1));

/** @internal */
const POSITIONS = { interior: INTERIOR, integer: withEnds(3), real: withEnds(4) };

/**
 * Returns random positions. Each end of a range of integers has the probability 1/5, and each end of an interval 1/6.
 * @internal
 */
export const positionArbitrary = (kind: keyof typeof POSITIONS): fc.Arbitrary<number> => POSITIONS[kind];

/** Returns the integer at a position, on a logarithmic scale. */
export function integerAt(low: number, high: number, position: number): number {
  if (position <= 0) return low;
  if (position >= 1) return high;
  const from = Math.max(low, 0.5);
  return Math.min(high, Math.max(low, Math.round(from * pow(high / from, position))));
}

/** Returns the value at a position. It lies inside the range, also if an end is open or has a rounding error. */
export function valueAt({ low, high, open, scale, isInteger }: NumericRange, position: number): number {
  if (isInteger) return integerAt(Math.ceil(low), Math.floor(high), position);
  const inside = Math.min(open?.high ? 1 - OPEN_MARGIN : 1, Math.max(open?.low ? OPEN_MARGIN : 0, position));
  if (inside > 0 && inside < 1)
    return scale === 'log' && low > 0 ? low * pow(high / low, inside) : low + inside * (high - low);
  const [end, other] = inside === 0 ? [low, high] : [high, low];
  return Number.isInteger(end) ? end : end + (other - end) * 4 * Number.EPSILON;
}

/** Returns the position of a real number in a range. */
export function positionOf({ low, high, scale }: NumericRange, value: number): number {
  const position =
    scale === 'log' && low > 0 ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low);
  return Math.min(1, Math.max(0, position || 0));
}

/** Returns one of a few values, which divide the positions equally. */
export const choiceAt = (values: readonly number[], position: number): number =>
  values[Math.min(values.length - 1, Math.floor(position * values.length))];
