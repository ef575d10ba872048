/** Tests polynomial arithmetic, and the signs that a parameter region implies. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { coordinate, type Fraction, fraction, polynomial } from '../../../../src/engines/proofs/checker/field.ts';
import { type Change, Region } from '../../../../src/engines/proofs/checker/region.ts';
import { findQuotient, findSquareRoot, greatestCommonDivisor } from '../../../../src/numerics/exact/factoring.ts';
import * as P from '../../../../src/numerics/exact/polynomial.ts';
import { polynomials } from './regionFixtures.ts';

describe('polynomials', () => {
  it('recover the factors of a product', async () => {
    await fc.assert(
      fc.property(polynomials(2), polynomials(2), polynomials(2), (a, b, c) => {
        fc.pre([a, b, c].every(({ size }) => size > 0));
        expect(P.add(findQuotient(P.multiply(a, b), b)!, a, -1n).size).toBe(0);
        const root = findSquareRoot(P.multiply(a, a))!;
        expect(P.add(P.multiply(root, root), P.multiply(a, a), -1n).size).toBe(0);
        const common = greatestCommonDivisor(P.multiply(a, b), P.multiply(a, c));
        expect([b, c].every((factor) => findQuotient(P.multiply(a, factor), common))).toBe(true);
      }),
      { seed: 1 },
    );
  });
});

describe('a region', () => {
  // The coordinate u is nonnegative, and the new hypothesis is u <= 2.
  const affine = (offset: number, slope: number): Fraction =>
    polynomial(P.add(P.constant(BigInt(offset)), coordinate(0).numerator, BigInt(slope)));
  const CLOSED = { kind: 'unit', has0: true, has1: true } as const;
  const RAY = { kind: 'ray', has0: true } as const;
  const impose = (change: Partial<Change>, sign: 'nonnegative' | 'zero' = 'nonnegative'): void => {
    const region = new Region();
    region.newCoordinate(RAY);
    region.chooser = {
      restriction: () => ({ index: 0, value: affine(0, 2), interval: CLOSED, ...change }),
      rootRemoval: () => undefined,
    };
    region.assume(affine(2, -1), sign);
  };

  it('refuses to invert a number that a caller wrongly takes to be positive', () => {
    expect(() => new Region().inverseOfPositive(fraction(0))).toThrow('a divisor is 0');
    expect(() => new Region().inverseOfPositive(fraction(-2))).toThrow('a divisor is negative');
  });

  it('accepts changes of coordinates that cover all parameter values', () => {
    for (const change of [{}, { value: affine(2, -2) }, { value: affine(2, -1), interval: RAY }])
      expect(() => impose(change)).not.toThrow();
    expect(() => impose({ value: fraction(2) }, 'zero')).not.toThrow();
  });

  it.each<[string, Partial<Change>, 'zero'?]>([
    ['ends too early', { value: affine(0, 1) }],
    ['starts too late', { value: affine(1, 1) }],
    ['omits its first end', { interval: { ...CLOSED, has0: false } }],
    ['omits its last end', { interval: { ...CLOSED, has1: false } }],
    ['points in the wrong direction', { value: affine(2, 1), interval: RAY }],
    ['is constant on a ray', { value: fraction(2), interval: RAY }],
    ['has a scale of 0', { value: affine(0, 1), scale: fraction(0) }],
    [
      'is bounded by its denominator',
      { value: { ...affine(0, 1), factors: new Map([[affine(1, 1).numerator, 1]]) }, interval: RAY },
    ],
    ['solves an equation wrongly', { value: fraction(1) }, 'zero'],
  ])('rejects a change of coordinates that %s', (_, change, sign) => {
    expect(() => impose(change, sign)).toThrow('may lose parameter values');
  });
});
