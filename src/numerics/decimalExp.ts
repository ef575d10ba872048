/** The exponential function of decimal numbers, computed with BigInt because the series of decimal.js is slow. */
import type { Decimal } from 'decimal.js';

/** Extra digits of the intermediate results. The range reduction and the squarings lose at most 10 of them. */
const GUARD_DIGITS = 45;
/** The series is summed at r / 2^SQUARINGS, where it converges quickly. */
const SQUARINGS = 10n;

/**
 * Returns exp for the precision and rounding mode of `D`. It writes x = n ln(10) + r, and sums the Taylor series of
 * exp(r) in binary fixed point.
 */
export function decimalExp(D: typeof Decimal): (x: Decimal) => Decimal {
  const digits = D.precision + GUARD_DIGITS;
  const bits = BigInt(Math.ceil(digits * Math.log2(10)));
  const scale = 10n ** BigInt(digits);
  const toFixedPoint = (x: Decimal): bigint => (BigInt(x.toFixed(digits).replace('.', '')) << bits) / scale;
  let ln10: bigint | undefined;
  return (x) => {
    // decimal.js handles overflow, and tiny arguments, whose rounding can depend on more than the guard digits.
    if (!x.isFinite() || x.isZero() || x.e < -8 || x.e > 5) return x.exp();
    ln10 ??= toFixedPoint(D.clone({ precision: digits }).ln(10));
    const fixed = toFixedPoint(x);
    const n = fixed / ln10;
    const r = (fixed - n * ln10) >> SQUARINGS;
    let sum = 0n;
    for (let k = 1n, term = 1n << bits; term !== 0n; k++) {
      sum += term;
      term = ((term * r) >> bits) / k;
    }
    for (let i = 0n; i < SQUARINGS; i++) sum = (sum * sum) >> bits;
    return new D(`${(sum * scale) >> bits}e${n - BigInt(digits)}`).toSignificantDigits();
  };
}
