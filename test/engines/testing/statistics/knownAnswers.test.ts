/** Compares the e-values, confidence limits and stopping rules with their formulas, on fixed samples. */
import { describe, expect, it } from 'vitest';
import {
  BettingTest,
  type EProcess,
  SecondMomentTest,
  SpreadTest,
  VarianceTest,
} from '../../../../src/engines/testing/statistics/betting.ts';
import type { MeanClaim } from '../../../../src/engines/testing/statistics/claim.ts';
import { Tally } from '../../../../src/engines/testing/statistics/indicators.ts';
import {
  clopperPearsonUpper,
  hallLower,
  hallUpper,
  provenLower,
} from '../../../../src/engines/testing/statistics/limits.ts';
import { SampledMean } from '../../../../src/engines/testing/statistics/sampledMean.ts';
import { testCells } from '../../../../src/engines/testing/statistics/sequentialTest.ts';
import { mean, tabulate } from '../../../../src/math.ts';
import { LEVELS } from '../../../../src/model/simulation/effort.ts';
import { moments } from '../../../../src/numerics/sampleMoments.ts';

const testProbability = (tallies: readonly Tally[]) =>
  testCells(tallies, { rho: LEVELS.default.resolution.probability });

const BETS = [0.99, ...tabulate(15, (j) => 0.5 / 2 ** j)];
const TILTS = tabulate(14, (j) => 2 / 2 ** j);
const VALUES = [0.3, 2, 5, 0, 1.5, 3, 0.7, 4, 2.5, 0.1, 6, 1.2];
/** The normal quantile at 0.999. */
const Z = 3.09;

function fill<Test extends EProcess>(test: Test, values: readonly number[]): Test {
  for (const value of values) test.add(value);
  return test;
}
const sampleOf = (values: number[], claim?: Partial<MeanClaim>) => fill(new SampledMean(claim), values);
const wealth = (bets: number[], values: number[], factor: (bet: number, value: number) => number): number =>
  mean(bets.map((bet) => values.reduce((product, value) => product * factor(bet, value), 1)));
const against = (bound: number, values: number[]): number =>
  wealth(BETS, values, (bet, y) => 1 + bet * (y / bound - 1));
const catoni = (t: number, z: number): number =>
  (1 + Math.abs(t * z) + (t * z) ** 2 / 2) ** Math.sign(z) / (1 + t ** 2 / 2);
/** A symmetric sample with a given mean and standard error. */
const symmetric = (center: number, error: number, n = 256): number[] =>
  tabulate(n, (i) => center + (-1) ** i * error * Math.sqrt(n - 1));

describe('an e-value', () => {
  const signed = VALUES.map((value) => value - 1);
  const mirrored = VALUES.map((value) => 10 - value);
  const spreads = tabulate(6, (i) => (VALUES[2 * i] - VALUES[2 * i + 1]) ** 2 / 2);

  it.each<[string, EProcess, number]>([
    ['betting', fill(new BettingTest(), VALUES), against(1, VALUES)],
    [
      'a second moment',
      fill(new SecondMomentTest(3), VALUES),
      wealth(TILTS, VALUES, (t, u) => Math.exp(-t * u) / (1 - t + 1.5 * t ** 2)),
    ],
    ['a signed mean', fill(new VarianceTest(), signed), wealth(TILTS, signed, catoni)],
    ['a variance', fill(new SpreadTest(), VALUES), against(1, spreads)],
    ['an upper bound', sampleOf(VALUES, { bound: 1.5 }), against(1.5, VALUES)],
    ['a bound with a rounding error', sampleOf(VALUES, { floor: 0.25 }), against(1.25, VALUES)],
    ['a shifted range', sampleOf(signed, { samplingBound: { range: [-1, 9] } }), against(2, VALUES)],
    [
      'an equality within 2%',
      sampleOf(VALUES, { is: '=', bound: 2, samplingBound: { range: [0, 10] } }),
      (against(2.04, VALUES) + against(8.04, mirrored)) / 2,
    ],
    [
      'a declared variance',
      sampleOf(VALUES, { samplingBound: { variance: 4 } }),
      (wealth(TILTS, signed, (t, z) => catoni(t, z / 2)) + against(4, spreads)) / 2,
    ],
  ])('has its formula for %s', (_, test, expected) => {
    expect(test.logE()).toBeCloseTo(Math.log(expected), 6);
  });

  it('refutes a claim as soon as its mean over the cells reaches 1e10', () => {
    for (let n = 130; n < 160; n++) {
      const values = tabulate(n, () => 1.2);
      const evidence = (against(1, values) + 1) / 2;
      const { verdict, logE } = testCells([sampleOf([1, 1]), sampleOf(values)]);
      expect(logE).toBeCloseTo(Math.log(evidence), 5);
      expect(verdict).toBe(evidence >= 1e10 ? 'violated' : 'inconclusive');
    }
  });
});

describe('a confidence limit', () => {
  it("inverts Hall's (1992) transformation", () => {
    const summary = moments(Float64Array.from(VALUES));
    const a = summary.skewness / Math.sqrt(summary.n);
    const transform = (limit: number): number => {
      const t = ((summary.mean - limit) * Math.sqrt(summary.n)) / summary.sd;
      return t + (a * t ** 2) / 3 + (a ** 2 * t ** 3) / 27 + a / 6;
    };
    expect(transform(hallUpper(summary, Z))).toBeCloseTo(-Z, 9);
    expect(transform(hallLower(summary, Z))).toBeCloseTo(Z, 9);
  });

  it('leaves the binomial tail alpha', () => {
    const p = clopperPearsonUpper(2, 10, 0.05);
    expect((1 - p) ** 10 + 10 * p * (1 - p) ** 9 + 45 * p ** 2 * (1 - p) ** 8).toBeCloseTo(0.05, 10);
    expect(new Tally(0.1, 300, 0).assess(0).upper).toBeCloseTo(10 * (1 - 1e-3 ** (1 / 300)), 9);
    expect(new Tally(0.1, 300, 300).assess(0).lower).toBeCloseTo(10 * 1e-3 ** (1 / 300), 9);
  });

  it('is the largest mean that betting rejects', () => {
    expect(against(provenLower(Float64Array.from(VALUES), 0.01), VALUES) / 100).toBeCloseTo(1, 2);
  });

  it('is normal for a symmetric sample, and for a declared variance', () => {
    const values = symmetric(1, 0.01);
    expect(sampleOf(values).assess(0).lower).toBeCloseTo(1 - Z * 0.01, 3);
    expect(sampleOf(values).assess(0).upper).toBeCloseTo(1 + Z * 0.01, 3);
    expect(sampleOf(values, { samplingBound: { variance: 4 } }).assess(0).upper).toBeCloseTo(1 + Z / 16, 9);
  });

  it.each([
    [1.9, 3],
    [2.1, 1],
  ])('is widened for a Pareto tail of index %d by the factor %d', (index, factor) => {
    const values = tabulate(1024, (i) => (1024 / (i + 0.5)) ** (1 / index));
    const summary = moments(Float64Array.from(values));
    expect(sampleOf(values).assess(0).upper - summary.mean).toBeCloseTo(
      factor * (hallUpper(summary, Z) - summary.mean),
      9,
    );
  });
});

describe('the verdict holds', () => {
  const rare = (hits: number, size: number, n = 1024): number[] => tabulate(n, (i) => (i < hits ? size : 0));

  it.each<[string, number[], number[], MeanClaim['is']]>([
    ['256 runs', symmetric(0.5, 0), symmetric(0.5, 0, 255), '<='],
    ['an upper limit within 5%', symmetric(1.018, 0.01), symmetric(1.02, 0.01), '<='],
    ['a lower limit within 5%', symmetric(0.982, 0.01), symmetric(0.98, 0.01), '>='],
    ['the upper limit of an equality within 7%', symmetric(1.038, 0.01), symmetric(1.04, 0.01), '='],
    ['the lower limit of an equality within 7%', symmetric(0.962, 0.01), symmetric(0.96, 0.01), '='],
    ['100 effective runs', rare(101, 1), rare(99, 1), '<='],
    ['30 effective runs far below the bound', rare(31, 0.1), rare(29, 0.1), '<='],
    ['4096 runs of a measure that is 0', rare(0, 0, 4096), rare(0, 0, 4095), '<='],
  ])('needs %s in every cell', (_, enough, tooLittle, is) => {
    const decided = sampleOf(symmetric(0.5, 0.01));
    expect(testCells([decided, sampleOf(enough, { is })]).verdict).toBe('holds');
    expect(testCells([decided, sampleOf(tooLittle, { is })]).verdict).toBe('inconclusive');
  });

  it('needs one cell whose measure is not always 0', () => {
    expect(testCells([sampleOf(rare(0, 0, 4096))]).verdict).toBe('inconclusive');
  });

  it('needs the upper limit of a probability within 20%', () => {
    const limit = 1 - 1e-3 ** (1 / 300);
    expect(testProbability([new Tally(limit / 1.19, 300)]).verdict).toBe('holds');
    expect(testProbability([new Tally(limit / 1.21, 300)]).verdict).toBe('inconclusive');
    expect(testProbability([new Tally(0.5, 255)]).verdict).toBe('inconclusive');
  });
});
