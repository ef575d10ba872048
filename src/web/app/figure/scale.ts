/** Scales, ticks and number formats of figures. */

import { linearTicks } from '../../../output/plots/scales.ts';

/** Maps values to pixels, linearly or by their logarithms. */
export interface AxisScale {
  (value: number): number;
  readonly ticks: readonly number[];
  readonly isLog: boolean;
}

interface Ends {
  readonly from: number;
  readonly to: number;
  readonly low: number;
  readonly high: number;
}

/** A scale from values [from, to] to pixels [low, high], with about `count` ticks. */
export function linear({ from, to, low, high }: Ends, count: number): AxisScale {
  const width = to - from || 1;
  const map = (value: number): number => low + ((value - from) / width) * (high - low);
  return Object.assign(map, { ticks: linearTicks(from, to, count), isLog: false });
}

/** A logarithmic scale. Values that are not positive are mapped far below the axis. */
export function logarithmic({ from, to, low, high }: Ends, count: number): AxisScale {
  const a = Math.log10(from);
  const b = Math.log10(to);
  const width = b - a || 1;
  const far = low - 3 * (high - low);
  const map = (value: number): number => (value > 0 ? low + ((Math.log10(value) - a) / width) * (high - low) : far);
  return Object.assign(map, { ticks: powers(a, b, count), isLog: true });
}

/** Returns powers of ten, with 2 and 5 times each if there are few. */
function powers(from: number, to: number, count: number): number[] {
  const first = Math.ceil(from - 1e-9);
  const last = Math.floor(to + 1e-9);
  const step = Math.max(1, Math.ceil((last - first + 1) / count));
  const exponents = Array.from(
    { length: Math.max(0, Math.floor((last - first) / step) + 1) },
    (_, i) => first + i * step,
  );
  if (exponents.length > 2 || step > 1) return exponents.map((power) => 10 ** power);
  const between: number[] = [];
  for (let power = Math.floor(from); power <= last; power++)
    for (const factor of [1, 2, 5]) {
      const at = power + Math.log10(factor);
      if (at >= from - 1e-9 && at <= to + 1e-9) between.push(factor * 10 ** power);
    }
  return between;
}

const SUPERSCRIPT_DIGITS = '⁰¹²³⁴⁵⁶⁷⁸⁹';

/** Formats a number as 0.0238, 12 or 3 × 10⁻⁷. */
export function numberText(x: number, digits = 3): string {
  if (!Number.isFinite(x)) return x > 0 ? '∞' : x < 0 ? '−∞' : '–';
  if (x === 0) return '0';
  const size = Math.abs(x);
  const sign = x < 0 ? '−' : '';
  if (size >= 1e-4 && size < 1e5) return sign + String(Number(size.toPrecision(digits)));
  const [mantissa, exponent] = size.toExponential(1).split('e');
  const power = Number(exponent);
  const raised = `10${power < 0 ? '⁻' : ''}${[...String(Math.abs(power))].map((digit) => SUPERSCRIPT_DIGITS[Number(digit)]).join('')}`;
  return sign + (Number(mantissa) === 1 ? raised : `${Number(mantissa)} × ${raised}`);
}

/** Tests whether a value is finite. JSON turns infinities and NaN into null. */
export function finite(value: number | null | undefined): value is number {
  return value !== null && Number.isFinite(value);
}
