/** Ranges, ticks and number formats for the axes of figures. */

import { maxOf, minOf } from '../../common/arrays.ts';
import type { FigureAxis } from './figure.ts';

/**
 * Returns the range of the values, widened at both ends by the fraction `margin`. On a log axis the ends are exponents
 * of 10.
 */
export function paddedRange(values: readonly number[], log: boolean, margin: number): [number, number] | undefined {
  if (values.length === 0) return undefined;
  const ends = [minOf(values), maxOf(values)].map((end) => (log ? Math.log10(end) : end));
  const size = ends[1] - ends[0] || (log ? 1 : Math.abs(ends[0]) || 1);
  return [ends[0] - margin * size, ends[1] + margin * size];
}

/**
 * A log axis of at least WIDE decades has ticks at powers of ten only. One of at least NARROW decades also has them at
 * 2 and 5.
 */
const WIDE = 3;
const NARROW = 0.7;
const MAX_TICKS = 7;

/** Computes the ticks of a log axis. The style 'count' writes out numbers up to 10^5, and 'power' only up to 10^2. */
export function logTicks(range: readonly [number, number] | undefined, style: 'count' | 'power'): FigureAxis {
  if (!range || range[1] - range[0] < NARROW) return {};
  const span = range[1] - range[0];
  const stride = Math.max(1, Math.ceil(span / MAX_TICKS));
  const mantissas = span >= WIDE ? [1] : [1, 2, 5];
  const exponents = Array.from({ length: Math.ceil(span) + 2 }, (_, i) => Math.floor(range[0]) + i);
  const ticks = exponents
    .filter((exponent) => exponent % stride === 0)
    .flatMap((exponent) => mantissas.map((mantissa) => ({ mantissa, exponent })))
    .filter(({ mantissa, exponent }) => within(Math.log10(mantissa) + exponent, range));
  return {
    tickvals: ticks.map(({ mantissa, exponent }) => Number(`${mantissa}e${exponent}`)),
    ticktext: ticks.map(({ mantissa, exponent }) => tickText(mantissa, exponent, style === 'count' ? 5 : 2)),
  };
}

function within(value: number, [low, high]: readonly [number, number]): boolean {
  return value >= low && value <= high;
}

/**
 * Writes out a number with an exponent from -2 to `maxExponent` ('200', '0.05'), and any other as a power of ten
 * ('2·10⁻⁴').
 */
function tickText(mantissa: number, exponent: number, maxExponent: number): string {
  if (exponent >= -2 && exponent <= maxExponent) return String(Number(`${mantissa}e${exponent}`));
  const power = `10<sup>${String(exponent).replace('-', '−')}</sup>`;
  return mantissa === 1 ? power : `${mantissa}·${power}`;
}

/** Rounds to significant digits, without trailing zeros. A number that is not finite becomes a dash. */
export function formatSignificant(value: number, digits = 3): string {
  return Number.isFinite(value) ? String(Number(value.toPrecision(digits))) : '–';
}

/** Returns multiples of 1, 2 or 5 times a power of ten, with at most `count` steps between them. */
export function linearTicks(from: number, to: number, count: number): number[] {
  const raw = (to - from) / count;
  if (!(raw > 0)) return [from];
  const ten = 10 ** Math.floor(Math.log10(raw));
  const step = ten * [1, 2, 5, 10].find((factor) => factor * ten >= raw * 0.999)!;
  const first = Math.ceil(from / step - 1e-9);
  const last = Math.floor(to / step + 1e-9);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => Number(((first + i) * step).toPrecision(12)));
}
