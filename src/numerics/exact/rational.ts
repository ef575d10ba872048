/** Exact rational arithmetic. Certificates rely on this file, so it is short. */

import { commonDivisor, decimalQuotient, magnitude } from './integer.ts';

/** A fraction in lowest terms. */
export interface Rational {
  readonly numerator: bigint;
  /** Positive, and coprime to the numerator. */
  readonly denominator: bigint;
}

/** Returns a fraction in lowest terms. Throws a RangeError if the denominator is 0. */
export function ratio(numerator: bigint, denominator: bigint): Rational {
  if (denominator === 1n) return { numerator, denominator };
  if (denominator === 0n) throw new RangeError('the denominator is 0');
  const divisor = commonDivisor(numerator, denominator) * (denominator < 0n ? -1n : 1n);
  return { numerator: numerator / divisor, denominator: denominator / divisor };
}

export const ZERO: Rational = { numerator: 0n, denominator: 1n };
export const ONE: Rational = { numerator: 1n, denominator: 1n };

/** Returns the exact value of a finite float64 number. */
export function exactly(x: number): Rational {
  if (!Number.isFinite(x)) throw new RangeError(`${x} is not a rational number`);
  let exponent = 0;
  let mantissa = x;
  for (; !Number.isInteger(mantissa); exponent++) mantissa *= 2;
  return { numerator: BigInt(mantissa), denominator: 1n << BigInt(exponent) };
}

/** Returns the exact value of a finite numeral such as 0.1 or 2.5e-3. */
export const decimal = (digits: string): Rational => ratio(...decimalQuotient(digits));

export const plus = (a: Rational, b: Rational): Rational =>
  ratio(a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator);
export const minus = (a: Rational, b: Rational): Rational => plus(a, negated(b));
export const times = (a: Rational, b: Rational): Rational =>
  ratio(a.numerator * b.numerator, a.denominator * b.denominator);
export const over = (a: Rational, b: Rational): Rational =>
  ratio(a.numerator * b.denominator, a.denominator * b.numerator);
export const power = (a: Rational, n: bigint): Rational =>
  n < 0n ? power(over(ONE, a), -n) : ratio(a.numerator ** n, a.denominator ** n);
export const negated = (a: Rational): Rational => ({ numerator: -a.numerator, denominator: a.denominator });
export const absolute = (a: Rational): Rational => (a.numerator < 0n ? negated(a) : a);
export const isZero = (a: Rational): boolean => a.numerator === 0n;

/** Returns the sign of a - b. */
export function compared(a: Rational, b: Rational): number {
  const difference = a.numerator * b.denominator - b.numerator * a.denominator;
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
}

/** Returns the least common multiple of the denominators. */
export function commonDenominator(all: Iterable<Rational>): bigint {
  let common = 1n;
  for (const { denominator } of all)
    if (common % denominator !== 0n) common *= denominator / commonDivisor(common, denominator);
  return common;
}

/** Returns the integer a*common, where `common` is a multiple of the denominator of a. */
export const wholeTimes = (a: Rational, common: bigint): bigint => a.numerator * (common / a.denominator);

/** Converts to float64, with an error of at most one unit in the last place. */
export function toNumber(a: Rational): number {
  const bits = (x: bigint): number => magnitude(x).toString(2).length;
  const shift = 64 - (bits(a.numerator) - bits(a.denominator));
  const quotient =
    shift >= 0 ? (a.numerator << BigInt(shift)) / a.denominator : a.numerator / (a.denominator << BigInt(-shift));
  // In two steps, since 2^-shift alone may not be a double.
  const half = Math.trunc(shift / 2);
  return Number(quotient) * 2 ** -half * 2 ** -(shift - half);
}

/** Rounds up to the given number of significant decimal digits, or to one more digit. */
export function roundedUp(a: Rational, digits: number): Rational {
  if (isZero(a)) return a;
  const shift = digits - 1 - Math.floor(Math.log10(Math.abs(toNumber(a))));
  const [scale, unscale] = shift >= 0 ? [10n ** BigInt(shift), 1n] : [1n, 10n ** BigInt(-shift)];
  const numerator = a.numerator * scale;
  const denominator = a.denominator * unscale;
  const floor = numerator / denominator - (numerator < 0n && numerator % denominator !== 0n ? 1n : 0n);
  const ceiling = floor * denominator === numerator ? floor : floor + 1n;
  return ratio(ceiling * unscale, scale);
}

/** A power of two above this limit is printed as 2^n. */
const LARGE = 1n << 20n;

/** Formats a fraction: '3', '1/3' or '5404319552844595/2^53'. */
export function written({ numerator, denominator }: Rational): string {
  if (denominator === 1n) return String(numerator);
  const exponent = denominator.toString(2).length - 1;
  const dyadic = denominator > LARGE && denominator === 1n << BigInt(exponent);
  return `${numerator}/${dyadic ? `2^${exponent}` : denominator}`;
}

/** Parses a formatted fraction. Returns undefined for any other input. */
export function read(text: unknown): Rational | undefined {
  const [match, numerator, power, denominator] =
    (typeof text === 'string' && /^(-?\d+)(?:\/(?:2\^(\d{1,5})|(\d+)))?$/.exec(text)) || [];
  if (match === undefined || (denominator !== undefined && /^0+$/.test(denominator))) return undefined;
  return ratio(BigInt(numerator), power === undefined ? BigInt(denominator ?? 1) : 1n << BigInt(power));
}

/** Returns the square root if it is rational. */
export function root({ numerator, denominator }: Rational): Rational | undefined {
  const above = integerRoot(numerator);
  const below = integerRoot(denominator);
  return above === undefined || below === undefined ? undefined : { numerator: above, denominator: below };
}

/** Returns the square root if it is an integer, by Newton's method from above. */
function integerRoot(a: bigint): bigint | undefined {
  if (a <= 0n) return a === 0n ? a : undefined;
  let x = 1n << BigInt(Math.ceil(a.toString(2).length / 2));
  for (let next = (x + a / x) / 2n; next < x; next = (x + a / x) / 2n) x = next;
  return x * x === a ? x : undefined;
}
