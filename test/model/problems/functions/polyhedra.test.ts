import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { maxOfAffineProximal, polytope } from '../../../../scenarios/shared/functions/polyhedra.ts';
import { floatField as A } from '../../../../src/numerics/spaces/float64.ts';
import type { Scalar } from '../../../../src/numerics/spaces/space.ts';

const number = fc.integer({ min: -300, max: 300 }).map((i) => i / 100);
const point = fc.tuple(number, number).map((x) => [...x]);
const scalars = (x: readonly number[]): Scalar[] => x.map(A.of);

/** Terms here are below 100. */
const ROUNDING = 1e-12;

describe('polytope', () => {
  it('satisfies the variational inequality of the projection at every vertex', async () => {
    await fc.assert(
      fc.property(fc.array(point, { minLength: 1, maxLength: 6 }), point, (vertices, x) => {
        const set = polytope(vertices);
        const out = scalars(x);
        set.prox(A, out, A.of(1), out);
        const p = out.map(A.toNumber);
        expect(A.toNumber(set.value(A, out))).toBe(0);
        for (const v of vertices) {
          const angle = v.reduce((sum, vj, j) => sum + (vj - p[j]) * (x[j] - p[j]), 0);
          expect(angle).toBeLessThanOrEqual(ROUNDING);
        }
      }),
      { seed: 1 },
    );
  });

  it('counts a projection as feasible near a very flat corner', () => {
    // Above the edge from the origin to the last vertex by two parts in a million.
    const set = polytope([
      [0, 0],
      [1, 0],
      [0, 1],
      [3, 6e-6],
    ]);
    const out = scalars([0.1, -0.01]);
    set.prox(A, out, A.of(1), out);
    expect(out.map(A.toNumber)).toEqual([0.1, 0]);
    expect(A.toNumber(set.value(A, out))).toBe(0);
  });

  it('counts a projection as feasible if vertices nearly coincide', async () => {
    const size = fc.oneof(
      fc.constant(0),
      fc.double({ min: 0, max: 1e-4, noNaN: true }),
      fc.double({ min: 0, max: 5, noNaN: true }),
    );
    const triple = fc.tuple(size, size, size);
    await fc.assert(
      fc.property(fc.array(triple, { minLength: 2, maxLength: 6 }), fc.tuple(number, number, number), (vertices, x) => {
        const set = polytope(vertices);
        const out = scalars(x);
        set.prox(A, out, A.of(1), out);
        expect(A.toNumber(set.value(A, out))).toBe(0);
      }),
      { numRuns: 2000 },
    );
  });

  it('is infinite outside', () => {
    expect(A.toNumber(polytope([[0], [1]]).value(A, scalars([1.001])))).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('maxOfAffineProximal', () => {
  it('is soft thresholding for the absolute value', async () => {
    const { prox } = maxOfAffineProximal([[1], [-1]], [0, 0]);
    await fc.assert(
      fc.property(number, fc.constantFrom(0.5, 2), (x, step) => {
        const out = scalars([x]);
        prox(A, out, A.of(step), out);
        expect(Math.abs(A.toNumber(out[0]) - Math.sign(x) * Math.max(0, Math.abs(x) - step))).toBeLessThanOrEqual(
          ROUNDING,
        );
      }),
      { seed: 1 },
    );
  });
});
