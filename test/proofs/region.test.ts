/** Tests polynomial arithmetic, and the signs that a parameter region implies. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findQuotient, findSquareRoot, greatestCommonDivisor } from '../../src/numerics/exact/factoring.js';
import * as P from '../../src/numerics/exact/polynomial.js';
import { coordinate, type Fraction, fraction, polynomial } from '../../src/proofs/checker/field.js';
import { type Change, EmptyRegion, Region } from '../../src/proofs/checker/region.js';
import { CoordinateChooser } from '../../src/proofs/parametrization.js';

const polynomials = (degree: number) =>
  fc
    .array(fc.tuple(fc.nat(degree), fc.nat(degree), fc.integer({ min: -4, max: 6 })), { minLength: 1, maxLength: 4 })
    .map((terms) =>
      terms.reduce(
        (sum, [i, j, c]) => P.add(sum, P.term(P.monomial(0, i) + P.monomial(1, j), BigInt(c))),
        P.constant(0n),
      ),
    );

const valueAt = (p: P.Polynomial, [a, b]: readonly number[]): number =>
  [...p].reduce((sum, [powers, c]) => sum + Number(c) * a ** P.exponentOf(powers, 0) * b ** P.exponentOf(powers, 1), 0);

/** Dyadic points, at which floating-point evaluation is exact. */
const GRID = [-2, -1, -0.5, 0, 0.25, 0.5, 1, 1.5, 2, 4].flatMap((a, _, all) => all.map((b) => [a, b]));

describe('polynomials', () => {
  it('recover the factors of a product', () => {
    fc.assert(
      fc.property(polynomials(2), polynomials(2), polynomials(2), (a, b, c) => {
        fc.pre([a, b, c].every(({ size }) => size > 0));
        expect(P.add(findQuotient(P.multiply(a, b), b)!, a, -1n).size).toBe(0);
        const root = findSquareRoot(P.multiply(a, a))!;
        expect(P.add(P.multiply(root, root), P.multiply(a, a), -1n).size).toBe(0);
        const common = greatestCommonDivisor(P.multiply(a, b), P.multiply(a, c));
        expect([b, c].every((one) => findQuotient(P.multiply(a, one), common))).toBe(true);
      }),
      { seed: 1 },
    );
  });
});

describe('a region', () => {
  it('only reports signs that hold wherever its hypotheses do', () => {
    const hypothesis = fc.tuple(
      polynomials(1),
      fc.constantFrom('positive', 'nonnegative', 'nonnegative', 'zero') as fc.Arbitrary<
        'positive' | 'nonnegative' | 'zero'
      >,
    );
    let signs = 0;
    fc.assert(
      fc.property(
        fc.array(hypothesis, { minLength: 2, maxLength: 5 }),
        fc.array(polynomials(2), { minLength: 6 }),
        (hypotheses, goals) => {
          const region = new Region();
          region.chooser = new CoordinateChooser(region);
          const evaluate = (p: P.Polynomial): Fraction =>
            [...p].reduce((sum, [powers, c]) => {
              const factors = ['a', 'b'].map((name, i) => region.power(region.symbol(name), P.exponentOf(powers, i)));
              return region.add(
                sum,
                factors.reduce((all, one) => region.multiply(all, one), polynomial(P.constant(c))),
              );
            }, fraction(0));
          const has = (value: number, sign: string): boolean =>
            sign === 'zero' ? value === 0 : sign === 'positive' ? value > 0 : value >= 0;
          const points = GRID.filter((point) => hypotheses.every(([p, sign]) => has(valueAt(p, point), sign)));
          try {
            for (const [p, sign] of hypotheses) region.assume(evaluate(p), sign);
          } catch (error) {
            if (!(error instanceof EmptyRegion || error instanceof P.TooLargeError)) throw error;
            return void expect(points).toEqual([]);
          }
          for (const goal of goals) {
            const sign = region.sign(evaluate(goal));
            if (sign && points.length > 0) signs++;
            if (sign) expect(points.filter((point) => !has(valueAt(goal, point), sign))).toEqual([]);
          }
        },
      ),
      { seed: 1, numRuns: 600 },
    );
    expect(signs).toBeGreaterThan(300);
  });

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
