/** Tests the power function against 40-digit arithmetic and the language standard. */
import { Decimal } from 'decimal.js';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pow } from '../../src/numerics/pow.ts';

const Precise = Decimal.clone({ precision: 40 });
const precise = (x: number): Decimal => new Precise(x.toPrecision(60));
const uniform = (radius: number) => fc.noBias(fc.integer()).map((n) => (radius * (n + 0.5)) / 2 ** 31);

function errorInUlps(base: number, exponent: number): number {
  const result = pow(base, exponent);
  const ulp = 2 ** (Math.floor(Math.log2(result)) - 52);
  return precise(base).pow(precise(exponent)).minus(precise(result)).abs().div(ulp).toNumber();
}

describe('pow', () => {
  it.each([
    { logBase: 3, logResult: 10, ulps: 0.52 },
    { logBase: 700, logResult: 600, ulps: 0.52 },
    { logBase: 1e-9, logResult: 600, ulps: 0.52 },
    { logBase: 0.003, logResult: 600, ulps: 2 },
  ])('errs by less than $ulps ulp if |log base| < $logBase', async ({ logBase, logResult, ulps }) => {
    const isAccurate = (x: number, y: number): boolean => errorInUlps(Math.exp(x), y / x) < ulps;
    await fc.assert(fc.property(uniform(logBase), uniform(logResult), isAccurate), { seed: 1, numRuns: 40 });
  });

  it('is exact if the result is a float64 number, and rounds the powers of 10 correctly', () => {
    for (let n = -1074; n <= 1023; n++) expect(pow(2, n) / 2).toBe(pow(2, n - 1));
    for (let n = 0; n <= 33; n++) expect(pow(-3, n)).toBe(Number((-3n) ** BigInt(n)));
    for (let n = -300; n <= 300; n++) expect(pow(10, n)).toBe(Number(`1e${n}`));
    expect(pow(81, 0.75)).toBe(27);
  });

  it('treats signs, zeros, overflow and NaN as the operator does', () => {
    const values = [0, 1, 0.5, 4, 1e308, Infinity, Number.NaN].flatMap((x) => [x, -x]);
    for (const base of values)
      for (const exponent of [...values, 3, -3]) {
        const ratio = pow(base, exponent) / base ** exponent;
        if (Number.isNaN(ratio)) expect(pow(base, exponent)).toBe(base ** exponent);
        else expect(ratio).toBeCloseTo(1, 14);
      }
  });
});
