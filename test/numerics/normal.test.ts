import { describe, expect, it } from 'vitest';
import { normalCdf } from '../../src/numerics/normal.ts';

describe('normalCdf', () => {
  // Tables of the normal distribution: Abramowitz & Stegun, Handbook of mathematical functions, table 26.1.
  it.each([
    [0, 0.5],
    [1, 0.841344746068543],
    [2, 0.977249868051821],
    [3, 0.99865010196837],
    [5, 0.999999713348428],
  ])('is right to 15 digits at %d', (x, expected) => {
    expect(Math.abs(normalCdf(x) - expected)).toBeLessThanOrEqual(2e-15);
  });

  // Computed with 40 digits by mpmath.ncdf.
  it.each([
    [-1.99, 0.023295467750211823],
    [-2.01, 0.022215594429431485],
    [-3, 0.0013498980316300946],
    [-5, 2.866515718791939e-7],
    [-7.9, 1.3945171466592643e-15],
    [-8, 6.220960574271784e-16],
    [-20, 2.7536241186062337e-89],
    [-37, 5.725571222524577e-300],
  ])('has a relative error below 1e-13 at %d', (x, expected) => {
    expect(Math.abs(normalCdf(x) / expected - 1)).toBeLessThan(1e-13);
  });

  it('returns NaN for NaN, and the limits for infinite arguments', () => {
    expect([Number.NaN, -Infinity, Infinity].map(normalCdf)).toEqual([Number.NaN, 0, 1]);
  });

  it('is symmetric and monotone, and reaches 0 and 1', () => {
    let before = 0;
    for (let x = -9; x <= 9; x += 1 / 64) {
      const here = normalCdf(x);
      expect(Math.abs(here + normalCdf(-x) - 1)).toBeLessThanOrEqual(4 * Number.EPSILON);
      expect(here).toBeGreaterThanOrEqual(before - 2e-15);
      before = here;
    }
    expect([normalCdf(-40), normalCdf(40)]).toEqual([0, 1]);
  });
});
