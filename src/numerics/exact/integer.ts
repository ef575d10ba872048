/** Integers of any size: greatest common divisors, and the exact value of a numeral. */

export const magnitude = (a: bigint): bigint => (a < 0n ? -a : a);

/** Returns the greatest common divisor, which is nonnegative. */
export function commonDivisor(a: bigint, b: bigint): bigint {
  let x = magnitude(a);
  let y = magnitude(b);
  while (y > 0n) [x, y] = [y, x % y];
  return x;
}

/** Writes a finite numeral such as 0.1 or 2.5e-3 as a quotient of integers, of which the second is a power of 10. */
export function decimalQuotient(digits: string): [bigint, bigint] {
  const [mantissa, exponent = '0'] = digits.toLowerCase().split('e');
  const [integerPart, decimals = ''] = mantissa.split('.');
  const top = BigInt(integerPart + decimals);
  const shift = BigInt(Number(exponent) - decimals.length);
  return shift >= 0n ? [top * 10n ** shift, 1n] : [top, 10n ** -shift];
}
