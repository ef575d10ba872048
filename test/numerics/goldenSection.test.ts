import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { goldenSection } from '../../src/numerics/goldenSection.ts';

it('finds a kink to the requested resolution, or the nearest end of the interval', async () => {
  await fc.assert(
    fc.property(fc.double({ min: -3, max: 5, noNaN: true }), fc.constantFrom(1e-2, 1e-9), (kink, resolution) => {
      const found = goldenSection((x) => Math.max(kink - x, 7 * (x - kink)), -1, 3, resolution);
      const expected = Math.min(3, Math.max(-1, kink));
      expect(Math.abs(found - expected)).toBeLessThanOrEqual(4 * resolution);
    }),
  );
});

it('stops if the resolution is below the precision of float64', () => {
  expect(goldenSection((x) => Math.abs(x - 1e9 - 0.5), 1e9, 1e9 + 1, 1e-15)).toBeCloseTo(1e9 + 0.5, 6);
});
