/** Compares the elementary functions with those of decimal.js, digit for digit. */
import { Decimal } from 'decimal.js';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decimalFunctions } from '../../src/numerics/decimalFunctions.ts';

describe.each([
  { precision: 60, rounding: Decimal.ROUND_HALF_EVEN },
  { precision: 20, rounding: Decimal.ROUND_UP },
  { precision: 240, rounding: Decimal.ROUND_DOWN },
])('decimalFunctions with %j', (config) => {
  const D = Decimal.clone(config);
  const functions = decimalFunctions(D);
  const { exp } = functions;
  const expectSame = (x: Decimal): void => {
    expect(exp(x).toString(), `exp(${x})`).toBe(x.exp().toString());
  };

  it('agrees with decimal.js at random arguments of all sizes', async () => {
    const parts = [fc.integer(), fc.integer({ min: 1 }), fc.integer({ min: -12, max: 7 })] as const;
    await fc.assert(fc.property(...parts, (a, b, exponent) => expectSame(new D(`${a}e${exponent}`).div(b))));
  });

  it.each(['log', 'sin', 'cos', 'acos', 'pow'] as const)('rounds %s correctly', async (name) => {
    const Finer = Decimal.clone({ precision: config.precision + 40 });
    const parts = [fc.integer({ min: -1e9, max: 1e9 }), fc.integer({ min: -3, max: name === 'acos' ? 0 : 3 })] as const;
    const property = fc.property(...parts, (a, exponent) => {
      const x = new D(`${a}e${exponent}`).div(1_000_000_007);
      const y = new D(-22).div(7);
      const exact = new Finer(x)[name === 'log' ? 'ln' : name](y);
      expect(functions[name](x, y).toString()).toBe(new D(exact).toSignificantDigits().toString());
    });
    await fc.assert(property, { numRuns: 20, plugins: [fc.unbiased()] });
  });

  it('agrees with decimal.js at special values and at multiples of ln(10)', () => {
    for (const x of [0, 1, -1, 1e-8, -1e-8, 1e-70, 999_999, -999_999, 1e20, -1e20, Infinity, -Infinity, NaN])
      expectSame(new D(x));
    for (const n of [1, -1, 7]) expectSame(D.ln(10).mul(n));
  });
});
