/** Detects the floating-point format in which an optimizer keeps or prints its weights. */

import { maxOf } from '../../common/arrays.ts';
import { pow } from '../../numerics/pow.ts';

/** A binary floating-point format that is shorter than float64. */
interface NumberFormat {
  readonly name: string;
  /** The number of bits of the significand, without the leading one. */
  readonly bits: number;
  /** The exponent of the smallest normal number. */
  readonly minExponent: number;
}

export const FORMATS = {
  bfloat16: { name: 'bfloat16', bits: 7, minExponent: -126 },
  float16: { name: 'float16', bits: 10, minExponent: -14 },
  float32: { name: 'float32', bits: 23, minExponent: -126 },
} as const satisfies Record<string, NumberFormat>;

/** Rounds to the nearest number of a format, with ties to even. Overflow is ignored. */
export function roundedTo({ bits, minExponent }: NumberFormat, x: number): number {
  if (!Number.isFinite(x)) return x;
  const unit = pow(2, Math.max(Math.floor(Math.log2(Math.abs(x))), minExponent) - bits);
  const up = Math.round(x / unit);
  return unit * (up - x / unit === 0.5 && up % 2 !== 0 ? up - 1 : up);
}

/** Returns the shortest format that represents all weights exactly, or undefined if they need float64. */
export function formatOf(weights: readonly number[]): NumberFormat | undefined {
  const all = weights.filter(Number.isFinite);
  return Object.values(FORMATS).find((format) => all.every((x) => roundedTo(format, x) === x));
}

/**
 * Estimates the relative spacing of an optimizer's weights, from values that would use all digits in exact arithmetic.
 */
export function spacingOf(weights: readonly number[]): number {
  const digits = Math.max(1, maxOf(weights.map((x) => x.toExponential().replace(/e.*|\D/g, '').length)));
  // Nine digits identify a float32, so programs in single precision often print no more.
  const bits = formatOf(weights)?.bits ?? (digits <= 9 ? FORMATS.float32.bits : 52);
  return Math.max(pow(2, -bits), pow(10, 1 - digits));
}

/** Reports weights that have too few digits for a comparison of updates. Single precision has enough. */
export function precisionDefects(weights: readonly number[]): string[] {
  const spacing = spacingOf(weights);
  if (spacing <= pow(2, -FORMATS.float32.bits)) return [];
  const format = formatOf(weights);
  return [
    format && format !== FORMATS.float32
      ? `its weights are kept in ${format.name}, where steps shorter than 1/${pow(2, format.bits + 2)} of a weight are lost: mixed precision keeps a copy of them in float32`
      : `it prints only ${Math.round(1 - Math.log10(spacing))} digits: print all of them, as %.17g does`,
  ];
}
