import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hullWeights } from '../../../../scenarios/shared/functions/hullWeights.ts';
import { combination, difference, dot } from '../../../../src/model/problems/functions/fieldVectors.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../../src/numerics/spaces/space.ts';

const many = precise as unknown as Field;
/** Small integers produce affinely dependent points and ties, which are hard for an active-set method. */
const smallInteger = fc.integer({ min: -3, max: 3 });
const point = fc.array(smallInteger, { minLength: 2, maxLength: 2 });
const program = fc.record({
  x: point,
  points: fc.array(point, { minLength: 1, maxLength: 8 }),
  costs: fc.array(smallInteger, { minLength: 8, maxLength: 8 }),
  curvature: fc.constantFrom(0.1, 1, 7),
});

describe('hullWeights', () => {
  it.each([
    ['float64', floatField],
    ['60 digits', many],
  ])('gives weights that meet the optimality conditions in %s', async (_, A) => {
    await fc.assert(
      fc.property(program, ({ x, points, costs, curvature }) => {
        const to = x.map(A.of);
        const ys = points.map((y) => y.map(A.of));
        const b = points.map((_y, i) => A.of(costs[i]));
        const weights = hullWeights(A, A.of(curvature), to, ys, b);
        const numbers = weights.map(A.toNumber);
        expect(Math.min(...numbers)).toBeGreaterThanOrEqual(0);
        // Sizes here are below 100, so that a thousand rounding errors of them are few ulps of each term.
        const slack = 1e5 * A.epsilon;
        expect(Math.abs(numbers.reduce((sum, w) => sum + w, -1))).toBeLessThanOrEqual(1e-14);
        const off = difference(A, to, combination(A, ys, weights));
        const reduced = ys.map((y, i) => A.sub(b[i], A.mul(A.of(curvature), dot(A, off, y))));
        const level = weights.reduce<Scalar>((sum, w, i) => A.add(sum, A.mul(w, reduced[i])), A.of(0));
        for (const cost of reduced) expect(A.toNumber(A.sub(cost, level))).toBeGreaterThanOrEqual(-slack);
      }),
      { numRuns: A === many ? 100 : 2000, seed: 1 },
    );
  });

  it('finds a point in a nearly flat hull', async () => {
    const corners = [
      [0, 0],
      [0.1, 0],
      [4, 1e-6],
    ];
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 0.1, noNaN: true }), (a) => {
        const x = [(4 + a) / 2, 5e-7] as unknown as Scalar[];
        const ys = corners as unknown as Scalar[][];
        const weights = hullWeights(
          floatField,
          floatField.of(1),
          x,
          ys,
          corners.map(() => floatField.of(0)),
        );
        const off = difference(floatField, x, combination(floatField, ys, weights)).map(Number);
        expect(Math.hypot(...off)).toBeLessThan(1e-14);
      }),
      { seed: 1 },
    );
  });
});
