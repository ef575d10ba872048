/**
 * Tests the fit of a linear rate on generated curves with a known factor, floor and noise, and the factor of a formula.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hasFloor, readBoundSlope } from '../../../src/engines/reproduce/bound/boundDecay.ts';
import { type Experiment, logSpaced, NO_BOUND } from '../../../src/engines/reproduce/experiment/experiment.ts';
import type { Point } from '../../../src/engines/reproduce/experiment/statistics.ts';
import { fitLinearPhase, hasSettled, isStraight, risesAgain } from '../../../src/engines/reproduce/rate/linearPhase.ts';
import { fitSlope, whyNoRate } from '../../../src/engines/reproduce/rate/slopes.ts';
import { parseFormula } from '../../../src/language/check/formula.ts';
import { stream } from '../../../src/numerics/random.ts';

const ITERATIONS = logSpaced(1, 2 ** 22, 22 * 16);

/** Measures a curve until it has settled. */
function follow(curve: (k: number) => number): Point[] {
  const points: Point[] = [];
  for (const k of ITERATIONS) {
    points.push({ x: k, measured: curve(k), bound: 1 });
    if (hasSettled(points, 5000)) break;
  }
  return points;
}

const powerOfTen = (min: number, max: number) =>
  fc.integer({ min: 10 * min, max: 10 * max }).map((i) => 10 ** (i / 10));

it.each([
  [0, 0.001],
  [0.05, 0.15],
  [0.15, 0.45],
])('finds the factor and the floor under the relative noise %d', async (noise, tolerance) => {
  const property = fc.property(powerOfTen(-3.5, -1), powerOfTen(-10, -2), fc.nat(), (speed, level, seed) => {
    const random = stream(seed);
    const points = follow((k) => (Math.exp(-speed * k) + level) * Math.exp(noise * random.normal()));
    const { slope, floor, hasDecreased } = fitLinearPhase(points, true);
    expect(hasDecreased).toBe(true);
    expect(Math.abs(slope / speed + 1)).toBeLessThan(tolerance);
    expect(Math.abs(floor! / level - 1)).toBeLessThan(tolerance / 2);
    expect(points.at(-1)!.x).toBeLessThan((10 * -Math.log(level)) / speed);
  });
  await fc.assert(property, { numRuns: 30 });
});

it.each([
  ['a swing', (k: number) => Math.cos(k / 60) ** 2 + 0.1, 0.05, true],
  ['a wobble within the sampling error', (k: number) => 1 + 0.2 * Math.cos(k), 0.4, false],
])('tells whether %s rises again before the floor', (_, wave, error, rises) => {
  const points = follow((k) => Math.exp(-k / 100) * wave(k) + 1e-4);
  const radii = points.map(({ measured }) => error * measured);
  expect(risesAgain(fitLinearPhase(points, true), points, radii)).toBe(rises);
});

it('gives a curve that starts at its floor no rate', () => {
  const points = follow((k) => 0.9 ** k + 1);
  expect(fitLinearPhase(points, true)).toMatchObject({ hasDecreased: false, floor: expect.closeTo(1, 9) });
});

it.each([
  ['a power law', (k: number) => 1 / k],
  ['a slow factor', (k: number) => 0.99999 ** k],
  ['a fast and then a slow factor', (k: number) => 0.5 ** k + 0.001 * 0.9999 ** k],
])('sees no floor in %s', (_, curve) => {
  expect(follow(curve).length).toBe(ITERATIONS.length);
});

describe('the test of a linear rate', () => {
  const upTo = (T: number, curve: (k: number) => number): Point[] =>
    logSpaced(1, T, Math.ceil(16 * Math.log2(T))).map((k) => ({ x: k, measured: curve(k), bound: 1 }));

  /** Judges a run of T iterations under a bound with the given slope. */
  function judge(T: number, curve: (k: number) => number, boundSlope: number, bound = 'q^k') {
    const given = { accuracy: 0, kappa: 1e6, remedy: '--standardize' };
    const experiment = {
      kind: 'given',
      swept: 'k',
      spec: {},
      claim: { ...NO_BOUND, right: parseFormula(bound) },
      given,
    } as Experiment;
    const points = upTo(T, curve);
    const fitted = fitSlope(experiment, points);
    return { fitted, reason: whyNoRate(experiment, { points, fitted, boundSlope }) };
  }

  it('gives a power law no factor, at any horizon and even if its bound has fallen', async () => {
    const property = fc.property(
      powerOfTen(-1, 0.3),
      powerOfTen(1.3, 5),
      fc.boolean(),
      (power, length, mayHaveFloor) => {
        const T = Math.round(length);
        const { reason } = judge(T, (k) => k ** -power, -10 / T, mayHaveFloor ? 'q^k + 1' : 'q^k');
        expect(reason).toMatch(new RegExp(`(slowing down at k = ${T}|hardly falls).* try --standardize`));
      },
    );
    await fc.assert(property);
  });

  it('gives a sum of exponentials the factor of its slowest term, or none', async () => {
    const terms = fc.array(fc.tuple(powerOfTen(-6, -1), powerOfTen(-0.5, 0)), { minLength: 1, maxLength: 5 });
    let factors = 0;
    const property = fc.property(terms, powerOfTen(1.5, 6), (all, length) => {
      // Terms with similar speeds cannot be told apart, so the slowest is at least three times as slow as the others.
      const slowest = Math.min(...all.map(([speed]) => speed)) / 3;
      const curve = (k: number) => all.reduce((sum, [speed, size]) => sum + size * Math.exp(-speed * k), 0);
      const T = Math.round(length);
      const { fitted, reason } = judge(T, (k) => curve(k) + Math.exp(-slowest * k), -slowest / 2);
      if (slowest * T > 4) expect(reason).toBeUndefined();
      if (reason) return;
      factors++;
      expect(Math.abs(fitted / slowest + 1)).toBeLessThan(0.1);
    });
    await fc.assert(property, { numRuns: 300 });
    expect(factors).toBeGreaterThan(30);
  });

  it.each<[string, (k: number) => number, number, RegExp | undefined]>([
    ['a line that hardly falls, like its bound', (k) => Math.exp(-1e-6 * k), -1e-6, undefined],
    ['a line that may hide a flat direction', (k) => 0.97 ** k + 1e-9, -1e-6, /may still slow down/],
    ['the same without a bound', (k) => 0.97 ** k + 1e-9, Number.NaN, /may still slow down/],
    ['a line down to the rounding error', (k) => 0.8 ** k, -1e-6, undefined],
    ['a sum that has hardly fallen', (k) => 1 + Math.exp(-1e-4 * k), -1, /slowing down at k = 300/],
    ['a kink near the end', (k) => 0.95 ** Math.min(k, 250), -1, /slowing down at k = 300/],
    ['a superlinear fall', (k) => Math.exp(-1e-4 * k * k), -1, /speeding up/],
    ['a line with an oscillation', (k) => 0.95 ** k * (1.5 + Math.sin(k)), -0.05, undefined],
  ])('judges %s', (_, curve, boundSlope, expected) => {
    expect(judge(300, curve, boundSlope).reason).toEqual(expected && expect.stringMatching(expected));
  });

  it('tests the rest of the run if the linear phase ends above a slower fall', () => {
    expect(judge(300, (k) => 0.5 ** k + 1e-6 * 0.999 ** k, -1, 'q^k + 1').reason).toContain('slowing down at k = 300');
  });

  it.each([0, 0.05])('tells a line from a power law above a floor, under the relative noise %d', (noise) => {
    const countStraight = (fall: (k: number) => number): number =>
      Array.from({ length: 40 }, (_, seed) => stream(seed)).filter((random) => {
        const points = upTo(1e6, (k) => (fall(k) + 1e-6) * Math.exp(noise * random.normal()));
        return isStraight(fitLinearPhase(points, true));
      }).length;
    expect(countStraight((k) => 0.99 ** k)).toBe(40);
    // The test is statistical, and may miss 5%.
    expect(countStraight((k) => k ** -3)).toBeLessThanOrEqual(noise > 0 ? 2 : 0);
  });
});

it.each([
  ['q^k*D + 1000', 0.9, true],
  ['sqrt(q^(2*k)*D)', 0.9, false],
  ['2*q^k/(1 + q^(2*k))', 0.9, false],
  ['k*q^k + 0.5^k', 0.9, false],
  ['D*(1 - q^k) + 0.5^k', 0.9, true],
  ['0.81^floor(k/2)', 0.9, false],
  ['exp(-k/D)^2', Math.exp(-0.5), false],
  ['min(q^k, 0.5^k)', 0.5, false],
  ['q^(k^2)', Number.NaN, false],
  ['(D/k)^k', Number.NaN, false],
])('reads the factor of %s', (text, factor, isAboveZero) => {
  const claim = { ...NO_BOUND, right: parseFormula(text) };
  expect(Math.exp(readBoundSlope(claim, { q: 0.9, D: 4 })).toFixed(9)).toBe(factor.toFixed(9));
  expect(hasFloor(claim)).toBe(isAboveZero);
});
