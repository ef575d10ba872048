import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MeanClaim } from '../../../../src/engines/testing/statistics/claim.ts';
import { SampledMean } from '../../../../src/engines/testing/statistics/sampledMean.ts';
import { testCells } from '../../../../src/engines/testing/statistics/sequentialTest.ts';
import { looks } from '../../../../src/model/simulation/samplingSchedule.ts';
import { type Stream, stream } from '../../../../src/numerics/random.ts';
import { type LawName, laws } from './laws.ts';

fc.configureGlobal({ seed: 1 });

function filled(claim: Partial<MeanClaim>, draw: (rng: Stream) => number, runs = 1024, seed = 1): SampledMean {
  const rng = stream('cell', seed);
  const cell = new SampledMean(claim);
  for (let i = 0; i < runs; i++) cell.add(draw(rng));
  return cell;
}

/** Returns the verdict of the sequential test on one mean. */
function verdict(claim: Partial<MeanClaim>, draw: (rng: Stream) => number, cap = 16384) {
  const rng = stream('verdict');
  const cell = new SampledMean(claim);
  let runs = 0;
  for (const look of looks(cap)) {
    for (; runs < look; runs++) cell.add(draw(rng));
    const judgement = testCells([cell]);
    if (judgement.verdict !== 'inconclusive') return judgement;
  }
  return testCells([cell]);
}

const positive = fc.double({ min: 1e-3, max: 1e3, noNaN: true });
const measured = fc
  .array(fc.integer({ min: 0, max: 1e6 }), { minLength: 1, maxLength: 100 })
  .map((xs) => xs.map((x) => x / 1e3));

describe('SampledMean', () => {
  it('measures means in units of the bound', async () => {
    await fc.assert(
      fc.property(positive, measured, (bound, xs) => {
        const cell = new SampledMean({ bound });
        for (const x of xs) cell.add(x);
        const mean = xs.reduce((sum, x) => sum + x, 0) / xs.length;
        expect(Math.abs(cell.assess(0).mean * bound - mean)).toBeLessThanOrEqual(1e-12 * Math.max(...xs));
      }),
    );
  });

  it('does not depend on the unit of a bounded measure', () => {
    const bounded = (shift: number, scale: number) =>
      filled(
        { is: '=', bound: shift + scale / 2, samplingBound: { range: [shift, shift + scale] } },
        (rng) => shift + scale * rng.uniform(),
      );
    expect(bounded(-1, 2).logE()).toBeCloseTo(bounded(0, 1).logE(), 9);
    expect(bounded(-1, 2).assess(0.05).upper).toBeCloseTo(bounded(0, 1).assess(0.05).upper, 9);
  });

  it('gives a claim and its mirror image the same evidence', () => {
    const draw = (rng: Stream) => 0.9 * rng.uniform();
    const claim = { bound: 0.4, samplingBound: { range: [0, 1] } } as const;
    const mirror = { bound: 0.6, samplingBound: { range: [0, 1] } } as const;
    const at = filled({ ...claim, is: '<=' }, draw);
    const mirrored = filled({ ...mirror, is: '>=' }, (rng) => 1 - draw(rng));
    // Up to the rounding slack of 1e-9 of a bound.
    expect(mirrored.logE()).toBeCloseTo(at.logE(), 5);
  });

  it.each([
    ['NaN', Number.NaN, {}],
    ['a negative value below the rounding floor', -1e-9, { floor: 1e-12 }],
    ['a value above its declared range', 1.01, { samplingBound: { range: [0, 1] } }],
  ] satisfies [string, number, Partial<MeanClaim>][])('is broken by %s', (_name, x, claim) => {
    expect(() => new SampledMean(claim).add(x)).toThrow('is outside the declared range');
  });

  it('clamps values that rounding puts outside the range', () => {
    const cell = new SampledMean({ floor: 1e-12, samplingBound: { range: [0, 1] } });
    cell.add(-1e-13);
    cell.add(1 + 1e-13);
    expect([...cell.values]).toEqual([0, 1]);
  });

  it('refuses a measure that is unbounded on both sides and of unknown variance', () => {
    expect(() => new SampledMean({ samplingBound: { range: [-Infinity, Infinity] } })).toThrow('needs a lower bound');
  });

  it('finds proven limits on both sides of the mean when the measure is bounded', () => {
    const cell = filled({ bound: 0.5, samplingBound: { range: [0, 1] } }, (rng) => rng.uniform());
    const { lower, upper } = cell.provenLimits();
    expect(lower).toBeGreaterThan(0.85);
    expect(lower).toBeLessThan(1);
    expect(upper).toBeGreaterThan(1);
    expect(upper).toBeLessThan(1.15);
  });

  it('finds no proven upper limit for an unbounded measure', () => {
    expect(filled({}, laws.exponential).provenLimits().upper).toBe(Infinity);
  });
});

describe('an inequality from below', () => {
  const draw = (rng: Stream) => 0.8 * laws.exponential(rng);

  it('is refuted by a range or a second moment', () => {
    const below = { verdict: 'violated', reason: 'the mean is below the bound' };
    expect(verdict({ is: '>=', samplingBound: { secondMoment: 2 } }, draw)).toMatchObject(below);
    expect(verdict({ is: '>=', samplingBound: { range: [0, 1] } }, (rng) => 0.8 * rng.uniform())).toMatchObject(below);
  });

  it('is never refuted without an assumption, however clear the sample', () => {
    const judgement = verdict({ is: '>=' }, (rng) => 0.1 * rng.uniform());
    expect(judgement.verdict).toBe('inconclusive');
    expect(judgement.flags).toContain('lower side can hold but not fail');
    expect(judgement.runsNeeded).toBeUndefined();
  });

  it('holds when the lower limit is at the bound', () => {
    expect(verdict({ is: '>=' }, (rng) => 1.5 * laws.exponential(rng)).verdict).toBe('holds');
  });

  it('is refuted at once when its bound lies beyond the range, or beyond the second moment', () => {
    expect(filled({ is: '>=', bound: 2, samplingBound: { range: [0, 1] } }, () => 1, 1).logE()).toBeGreaterThan(
      Math.log(1e10),
    );
    const judgement = verdict({ is: '>=', bound: 2, samplingBound: { secondMoment: 3.9 } }, laws.exponential);
    expect(judgement).toMatchObject({ verdict: 'violated', logE: Infinity });
    expect(judgement.reason).toContain('Jensen');
  });
});

describe('an equality', () => {
  const secondMoments: [LawName, number][] = [
    ['chi2, d=5', 1.4],
    ['exponential', 2],
    ['lognormal 1', Math.E],
  ];

  it.each(secondMoments)('holds for %s, from above and below', (name, secondMoment) => {
    expect(verdict({ is: '=', samplingBound: { secondMoment } }, laws[name])).toMatchObject({ verdict: 'holds' });
  });

  it.each(secondMoments)('is refuted for %s by a bound 1.2 times too large or too small', (name, secondMoment) => {
    const refuted = (bound: number) => verdict({ is: '=', bound, samplingBound: { secondMoment } }, laws[name]);
    expect(refuted(1.2)).toMatchObject({ verdict: 'violated', reason: 'the mean is below the bound' });
    expect(refuted(1 / 1.2)).toMatchObject({ verdict: 'violated', reason: 'the mean is above the bound' });
  });

  it('is refuted when its declared second moment is too small', () => {
    const judgement = verdict({ is: '=', samplingBound: { secondMoment: 1.5 } }, laws.exponential);
    expect(judgement).toMatchObject({ verdict: 'violated', reason: 'the second moment is above the declared one' });
  });

  it('is refuted from above, but never from below, without a bound on its spread', () => {
    expect(verdict({ is: '=', bound: 1.2 }, laws.exponential).verdict).toBe('inconclusive');
    expect(verdict({ is: '=', bound: 1 / 1.2 }, laws.exponential).verdict).toBe('violated');
  });

  it('tolerates a mean within its margin', () => {
    const samplingBound = { range: [0, 2] } as const;
    expect(verdict({ is: '=', samplingBound }, (rng) => 1.015 * 2 * rng.uniform() * 0.98).verdict).toBe('holds');
  });

  it('of a signed measure needs a variance, and is refuted on either side', () => {
    const claim = { is: '=', bound: 0, samplingBound: { variance: 4 } } as const;
    const draw = (mean: number) => (rng: Stream) => mean + 2 * rng.normal();
    expect(verdict(claim, draw(0)).verdict).toBe('holds');
    expect(verdict(claim, draw(0.5))).toMatchObject({ verdict: 'violated', reason: 'the mean is above the bound' });
    expect(verdict(claim, draw(-0.5))).toMatchObject({ verdict: 'violated', reason: 'the mean is below the bound' });
    expect(verdict(claim, (rng) => 4 * rng.normal()).reason).toBe('the variance is above the declared one');
  });

  it('of a signed bounded measure is refuted on either side', () => {
    const claim = { is: '=', bound: 0, samplingBound: { range: [-1, 1] } } as const;
    const draw = (chance: number) => (rng: Stream) => (rng.uniform() < chance ? 1 : -1);
    expect(verdict(claim, draw(0.5)).verdict).toBe('holds');
    expect(verdict(claim, draw(0.6)).reason).toBe('the mean is above the bound');
    expect(verdict(claim, draw(0.4)).reason).toBe('the mean is below the bound');
  });

  it('of a deterministic measure holds exactly', () => {
    const claim = { is: '=', bound: 0.1, margin: 0, samplingBound: { secondMoment: 0.1 ** 2 } } as const;
    expect(verdict(claim, () => 0.1)).toMatchObject({ verdict: 'holds', runs: 256, resolution: 0 });
  });
});
