/** A number as numerator/denominator * 2^exponent. */
export interface ScaledFraction {
  readonly numerator: number;
  readonly denominator: number;
  readonly exponent: number;
}

/** Largest denominator, but for powers of two: fractions of such are so far apart that few numbers are near one by chance. */
const TERMS = 2 ** 17;
/** Relative rounding of a coefficient that some steps in float64 lead to. */
const ROUNDING = 2 ** -47;

/**
 * The fraction that a coefficient is the rounding of, such as 1/3, if it is that of a simple one. Where coefficients have to cancel, as
 * along a direction in which a program is unbounded or its dual has no interior, rounded ones make another program.
 */
export function fractionOf(x: number): ScaledFraction | undefined {
  const size = Math.abs(x);
  if (!(size > Number.MIN_VALUE * 2 ** 60 && size < Number.POSITIVE_INFINITY)) return undefined;
  const exponent = Math.floor(Math.log2(size));
  const whole = size / 2 ** exponent;
  // Convergents of the continued fraction, the last and the one before.
  let numerator = 1;
  let denominator = 0;
  let numeratorBefore = 0;
  let denominatorBefore = 1;
  for (let rest = whole; denominator <= TERMS; rest = 1 / (rest - Math.floor(rest))) {
    const nextNumerator = Math.floor(rest) * numerator + numeratorBefore;
    const nextDenominator = Math.floor(rest) * denominator + denominatorBefore;
    numeratorBefore = numerator;
    denominatorBefore = denominator;
    numerator = nextNumerator;
    denominator = nextDenominator;
    if (denominator <= TERMS && Math.abs(numerator / denominator - whole) <= ROUNDING * whole)
      return { numerator: Math.sign(x) * numerator, denominator, exponent };
  }
  return undefined;
}

/** The double nearest to the fraction that a coefficient is the rounding of; itself where there is none. */
export function unrounded(x: number): number {
  // Most are 1 or 1/2.
  if (Number.isInteger(4 * x)) return x;
  const found = fractionOf(x);
  return found ? (found.numerator / found.denominator) * 2 ** found.exponent : x;
}
