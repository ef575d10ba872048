import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { theorems } from '../../../theorems/index.ts';
import { series } from '../../support/series.ts';
import { oneIn } from '../../support/tiers.ts';

const FIXED = 'gd/convex-last-iterate-exact';
const EXACT = 'sgd/strongly-convex-additive-noise';
const LIKELY = 'sgd/high-probability-azuma';

const claims = Object.entries(theorems).flatMap(([id, { claims }]) => claims.map((_, index) => ({ id, index })));

describe('series', () => {
  it.each(oneIn(6, claims, ({ id, index }) => `${id} ${index}`))(
    'has one entry for each iteration to which $id, claim $index applies, in order',
    ({ id, index }) => {
      const { at, bound, measured, runs } = series(id, { claim: index, runs: 4 });
      expect(at).toEqual([...new Set(at)].sort((a, b) => a - b));
      for (const values of [bound, measured.values, ...runs]) expect(values).toHaveLength(at.length);
    },
  );

  it('gives the numbers of run', () => {
    const { at, bound, measured, params } = series(FIXED);
    const { rows, params: same } = simulateTestCase(FIXED, { tight: true });
    expect(params).toEqual(same);
    expect(at).toEqual(rows.map(({ at: { k } }) => k));
    expect(bound).toEqual(rows.map(({ claims }) => claims[0]?.right));
    expect(measured.values).toEqual(rows.map(({ claims }) => claims[0]?.left));
  });

  it('keeps at most the requested number of runs, and none of a deterministic computation', () => {
    expect(series(EXACT, { shownRuns: 3 }).runs).toHaveLength(3);
    expect(series(EXACT, { runs: 2 }).runs).toHaveLength(2);
    expect(series(FIXED).runs).toEqual([]);
  });

  it('gives an exact expectation no band, and a sampled mean one that contains it', () => {
    expect(series(EXACT).measured.lower).toBeUndefined();
    const { at, measured } = series('variance-reduction/saga-pl', { runs: 50, horizon: 40 });
    expect(measured.estimator).toBe('mean of 50 runs');
    at.forEach((_, i) => {
      expect(measured.lower?.[i]).toBeLessThanOrEqual(measured.values[i]);
      expect(measured.upper?.[i]).toBeGreaterThanOrEqual(measured.values[i]);
    });
  });

  it('shows the (1 - delta)-quantile for a high-probability claim', () => {
    const { measured, bound, instance, params } = series(LIKELY, { runs: 50 });
    expect(measured.estimator).toBe('1 − δ quantile of 50 runs');
    const { rows } = simulateTestCase(LIKELY, { instance, set: params, runs: 50 });
    const frequencies = rows.flatMap(({ claims }) => claims[0] ?? []);
    expect(frequencies.length).toBeGreaterThan(0);
    expect(measured.values.map((value, i) => value <= bound[i])).toEqual(
      frequencies.map(({ left, right }) => left <= right),
    );
  });

  it('continues beyond the iterations to which the claim applies', () => {
    const { outside, measured } = series(FIXED, { params: { h: 2.1 }, horizon: 30, ignoresHypotheses: true });
    expect(outside).toBe('h = 2.1, not in (0, 1]');
    expect(measured.values).toHaveLength(31);
  });

  it('lists the available claims for an unknown one', () => {
    expect(() => series(FIXED, { claim: 7 })).toThrow(`${FIXED} has no claim with index 7`);
  });
});
