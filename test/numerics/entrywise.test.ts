/** Compares the SIMD gradients of separable functions with their plain JavaScript. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ABSOLUTE, DENTED, SOFT_ABSOLUTE, SQUARE, spectralObjective } from '../../scenarios/large/shared/shapes.ts';
import { piecewiseQuadratic } from '../../src/model/problems/functions/piecewiseQuadratic.ts';
import { separable } from '../../src/model/problems/functions/ridges.ts';
import type { Objective } from '../../src/model/problems/problem.ts';
import { sharedArena } from '../../src/numerics/arena.ts';
import { type Kernels, plainKernels } from '../../src/numerics/kernels.ts';

/** Sevenths are not exact in float64, and often hit 0, 1 and the knots. */
const number = fc.integer({ min: -30, max: 30 }).map((n) => n / 7);
const point = fc.array(fc.oneof(number, fc.double({ min: -1e6, max: 1e6 })), { minLength: 1, maxLength: 9 });
const weightsFor = (x: readonly number[]): number[] => x.map((_, i) => 1 / (i + 3));

function expectSameGradient(f: Objective, x: readonly number[]): void {
  const gradientWith = (kernels: Kernels): number[] => {
    const out = kernels.floats(f.dim);
    f.float64(kernels).gradient(kernels.copyIn(x), out);
    // The sign of 0 may differ.
    return Array.from(out, (entry) => entry + 0);
  };
  expect(sharedArena().during(() => gradientWith(sharedArena()))).toEqual(gradientWith(plainKernels));
}

it.each(Object.entries({ SQUARE, ABSOLUTE, SOFT_ABSOLUTE, DENTED }))(
  'gives the same gradient for %s',
  async (_, shape) => {
    await fc.assert(fc.property(point, (x) => expectSameGradient(spectralObjective(shape, weightsFor(x)), x)));
  },
);

it('gives the same gradient for piecewise quadratics', async () => {
  const halfLine = fc.subarray([1 / 7, 1, 16 / 7]).chain((knots) =>
    fc.record({
      knots: fc.constant(knots),
      slope: fc.constantFrom(0, 0.3),
      curvatures: fc.array(number, { minLength: knots.length + 1, maxLength: knots.length + 1 }),
    }),
  );
  const property = fc.property(halfLine, halfLine, point, (right, left, x) =>
    expectSameGradient(separable(piecewiseQuadratic(right, left), weightsFor(x)), x),
  );
  await fc.assert(property, { numRuns: 500 });
});
