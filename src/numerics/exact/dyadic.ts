/** Numbers m*2^e with integers m and e. Their sums and products are exact, and need no common divisors. */

import type * as Q from './rational.ts';

export interface Dyadic {
  readonly mantissa: bigint;
  readonly exponent: number;
}

/** Returns undefined unless the denominator is a power of 2. */
export function fromRational({ numerator, denominator }: Q.Rational): Dyadic | undefined {
  if (denominator & (denominator - 1n)) return undefined;
  return { mantissa: numerator, exponent: 1 - denominator.toString(2).length };
}

export function toRational({ mantissa, exponent }: Dyadic): Q.Rational {
  const power = 1n << BigInt(Math.abs(exponent));
  return exponent < 0 ? { numerator: mantissa, denominator: power } : { numerator: mantissa * power, denominator: 1n };
}

export function plus(a: Dyadic, b: Dyadic): Dyadic {
  if (a.exponent > b.exponent) return plus(b, a);
  return { mantissa: a.mantissa + (b.mantissa << BigInt(b.exponent - a.exponent)), exponent: a.exponent };
}

export const times = (a: Dyadic, b: Dyadic): Dyadic => ({
  mantissa: a.mantissa * b.mantissa,
  exponent: a.exponent + b.exponent,
});

/** Returns undefined unless the number is a power of 2 or its negative. */
export function reciprocal({ mantissa, exponent }: Dyadic): Dyadic | undefined {
  const sign = mantissa < 0n ? -1n : 1n;
  const inverse = fromRational({ numerator: sign, denominator: sign * mantissa });
  return inverse && { mantissa: sign, exponent: inverse.exponent - exponent };
}
