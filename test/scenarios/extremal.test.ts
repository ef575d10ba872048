/** Tests that the extremal scenarios satisfy their assumptions with equality. */
import { expect, it } from 'vitest';
import { twoPoint, twoPointGrowth, twoPointMoment, twoPointMultiple } from '../../scenarios/noise/two-point.ts';
import { rootWell } from '../../scenarios/non-convex/root-well.ts';
import type { Noise } from '../../src/model/problems/problem.ts';
import { enumeratePaths, pathWeight } from '../../src/model/simulation/enumerate.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import type { Stream } from '../../src/numerics/random.ts';
import { floatField } from '../../src/numerics/spaces/float64.ts';

const PROBLEM = { dim: 2, start: [0, 0], facts: {} };
const GRADIENT = [3, 4];
const GAP = 7;
const TERMS = { gap: 2, gradient: 3, constant: 5, hasGap: 1, hasGradient: 1, hasConstant: 1 } as const;

/** Returns the mean of a function of the signed length of the noise. */
function meanOf({ dependent }: Noise, of: (noise: number) => number, adapt = (random: Stream) => random): number {
  let g: number[] = [];
  let mean = 0;
  enumeratePaths(
    1024,
    (streams) => {
      g = [...GRADIENT];
      dependent!(floatField, g as never, adapt(streams.of('sample')), () => floatField.of(GAP));
    },
    (probability) => {
      mean += floatField.toNumber(pathWeight(floatField, probability)) * of((g[0] * 3 + g[1] * 4) / 5 - 5);
    },
  );
  return mean;
}

it.each([-1, -0.3, 0.5, 1])('gives each noise of the skew %d the mean 0, and the moment that it declares', (skew) => {
  const plain = twoPoint.build({ skew, sigma2: 3 }, PROBLEM);
  const heavy = twoPointMoment.build({ skew, variance: 3, p: 1.2 }, PROBLEM);
  const multiple = twoPointMultiple.build({ skew, growth: 2 }, PROBLEM);
  const growing = twoPointGrowth.build({ skew, ...TERMS }, PROBLEM);
  for (const noise of [plain, heavy, multiple, growing]) expect(meanOf(noise, (xi) => xi)).toBeCloseTo(0, 10);
  expect(meanOf(plain, (xi) => xi ** 2)).toBeCloseTo(plain.constants.sigma2, 10);
  expect(meanOf(heavy, (xi) => Math.abs(xi / heavy.constants.sigma) ** 1.2)).toBeCloseTo(1, 6);
  expect(meanOf(multiple, (xi) => (5 + xi) ** 2)).toBeCloseTo(25 * multiple.constants.rho, 10);
  expect(meanOf(growing, (xi) => xi ** 2)).toBeCloseTo(2 * GAP + 3 * 25 + 5, 10);
  const isLargest = (xi: number): number => Number(Math.abs(Math.abs(xi) / plain.constants.B - 1) < 1e-12);
  expect(meanOf(plain, isLargest)).toBeGreaterThan(0);
  expect(meanOf(plain, isLargest)).toBeLessThan(0.5);

  const cube = (xi: number): number => xi ** 3;
  expect(Math.sign(meanOf(plain, cube))).toBe(Math.sign(skew));
  expect(meanOf(plain, cube, (random) => ({ ...random, weighted: undefined }))).toBeCloseTo(meanOf(plain, cube), 8);
});

it.each([0.03125, 0.5, 0.75] as const)('attains the quasar convexity %d, and its smoothness', (gamma) => {
  const { objective, constants } = rootWell.build({ gamma, start: 1 });
  const { value, gradient } = objective!.float64(plainKernels);
  const slopeAt = (x: number): number => {
    const out = new Float64Array(1);
    gradient(Float64Array.of(x), out);
    return out[0];
  };
  const points = Array.from({ length: 2000 }, (_, i) => (i - 999.5) / 500);
  const exponents = points.map((x) => (x * slopeAt(x)) / value(Float64Array.of(x)));
  expect(Math.min(...exponents)).toBeCloseTo(constants.gamma, 12);
  expect(exponents[0]).toBeCloseTo(constants.gamma, 12);
  const largest = Math.max(...points.map((x) => Math.abs(slopeAt(x + 1 / 500) - slopeAt(x)) * 500));
  expect(largest).toBeLessThan(constants.L);
  expect(largest).toBeGreaterThan(0.98 * constants.L);
});
