/** Compares the exponential function with that of decimal.js, digit for digit. */
import { Decimal } from 'decimal.js';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decimalExp } from '../../src/numerics/decimalExp.js';

describe.each([
  { precision: 60, rounding: Decimal.ROUND_HALF_EVEN },
  { precision: 20, rounding: Decimal.ROUND_UP },
  { precision: 240, rounding: Decimal.ROUND_DOWN },
])('decimalExp with %j', (config) => {
  const D = Decimal.clone(config);
  const exp = decimalExp(D);
  const expectSame = (x: Decimal): void => {
    expect(exp(x).toString(), `exp(${x})`).toBe(x.exp().toString());
  };

  it('agrees with decimal.js at random arguments of all sizes', () => {
    const parts = [fc.integer(), fc.integer({ min: 1 }), fc.integer({ min: -12, max: 7 })] as const;
    fc.assert(fc.property(...parts, (a, b, exponent) => expectSame(new D(`${a}e${exponent}`).div(b))));
  });

  it('agrees with decimal.js at special values and at multiples of ln(10)', () => {
    for (const x of [0, 1, -1, 1e-8, -1e-8, 1e-70, 999_999, -999_999, 1e20, -1e20, Infinity, -Infinity, NaN])
      expectSame(new D(x));
    for (const n of [1, -1, 7]) expectSame(D.ln(10).mul(n));
  });
});
