/** Tests the signs that the proof checker reports, at random points. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Fraction, fraction, polynomial } from '../../../../src/engines/proofs/checker/field.ts';
import { EmptyRegion, Region } from '../../../../src/engines/proofs/checker/region.ts';
import { CoordinateChooser } from '../../../../src/engines/proofs/coordinateChooser.ts';
import * as P from '../../../../src/numerics/exact/polynomial.ts';
import { polynomials } from './regionFixtures.ts';

const valueAt = (p: P.Polynomial, [a, b]: readonly number[]): number =>
  [...p].reduce((sum, [powers, c]) => sum + Number(c) * a ** P.exponentOf(powers, 0) * b ** P.exponentOf(powers, 1), 0);

/** Dyadic points, at which floating-point evaluation is exact. */
const GRID = [-2, -1, -0.5, 0, 0.25, 0.5, 1, 1.5, 2, 4].flatMap((a, _, all) => all.map((b) => [a, b]));

describe('a region', () => {
  it('only reports signs that hold wherever its hypotheses do', async () => {
    const hypothesis = fc.tuple(
      polynomials(1),
      fc.constantFrom('positive', 'nonnegative', 'nonnegative', 'zero') as fc.Arbitrary<
        'positive' | 'nonnegative' | 'zero'
      >,
    );
    let signs = 0;
    await fc.assert(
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
                factors.reduce((all, factor) => region.multiply(all, factor), polynomial(P.constant(c))),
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
});
