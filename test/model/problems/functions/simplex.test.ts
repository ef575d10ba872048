import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { simplexSet } from '../../../../src/model/problems/functions/sets.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import type { Scalar } from '../../../../src/numerics/spaces/space.ts';

const point = fc.array(fc.double({ min: -5, max: 5, noNaN: true }), { minLength: 1, maxLength: 6 });

function project(x: readonly number[]): number[] {
  const out = [...x];
  simplexSet.prox(floatField, x as unknown as Scalar[], floatField.of(1), out as unknown as Scalar[]);
  return out;
}

describe('simplexSet', () => {
  it('projects onto the simplex', async () => {
    await fc.assert(
      fc.property(point, (x) => {
        expect(floatField.toNumber(simplexSet.value(floatField, project(x) as unknown as Scalar[]))).toBe(0);
      }),
      { seed: 1 },
    );
  });

  it('projects at an obtuse angle to every corner, which is what makes the projection nearest', async () => {
    await fc.assert(
      fc.property(point, (x) => {
        const p = project(x);
        const residual = x.map((xi, i) => xi - p[i]);
        const height = residual.reduce((sum, r, i) => sum + r * p[i], 0);
        for (const r of residual) expect(r).toBeLessThanOrEqual(height + 1e-12);
      }),
      { seed: 1 },
    );
  });
});
