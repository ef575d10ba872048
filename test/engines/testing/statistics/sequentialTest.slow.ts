import { describe, expect, it } from 'vitest';
import { SampledMean } from '../../../../src/engines/testing/statistics/sampledMean.ts';
import { monitor, type TestOutcome, testCells } from '../../../../src/engines/testing/statistics/sequentialTest.ts';
import { looks } from '../../../../src/model/simulation/samplingSchedule.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { type LawName, laws } from './laws.ts';

/** Tests E[Y] <= 1 sequentially, with one sampled mean for each ratio of the mean to the bound. */
function judged(
  name: LawName,
  ratios: number[],
  { cap = 16384, seed = 0, alpha = 1e-10, rho = 0.05 } = {},
): TestOutcome {
  const rng = stream('judge', name, seed);
  const cells = ratios.map(() => new SampledMean());
  let runs = 0;
  for (const look of looks(cap)) {
    for (; runs < look; runs++) {
      const y = laws[name](rng);
      for (const [i, cell] of cells.entries()) cell.add(ratios[i]! * y);
    }
    const judgement = testCells(cells, { alpha, rho });
    if (judgement.verdict !== 'inconclusive') return judgement;
  }
  return testCells(cells, { alpha, rho });
}

const tame: LawName[] = ['sd 1 %', 'chi2, d=5', 'chi2, d=1', 'exponential', 'lognormal 1'];
const seeds = Array.from({ length: 10 }, (_, seed) => seed);
const everyLaw = Object.keys(laws) as LawName[];

describe('looks', () => {
  it('doubles from 64 up to the cap, which comes last', () => {
    expect([...looks(1024)]).toEqual([64, 128, 256, 512, 1024]);
    expect([...looks(1000)]).toEqual([64, 128, 256, 512, 1000]);
    expect([...looks(10)]).toEqual([10]);
  });
});

describe('judgeExpectation', () => {
  it.each(tame)('holds with room when the mean is half the bound: %s', (name) => {
    for (const seed of seeds) {
      const judgement = judged(name, [0.5], { seed });
      expect(judgement.verdict).toBe('holds');
      expect(judgement.resolution).toBeLessThan(0);
      expect(judgement.runs).toBeLessThanOrEqual(1024);
    }
  });

  it.each(tame)('holds to its resolution when the mean is the bound: %s', (name) => {
    for (const seed of seeds) {
      const { verdict, resolution } = judged(name, [1], { seed, cap: 65536 });
      expect(verdict).toBe('holds');
      expect(resolution).toBeLessThanOrEqual(0.05 + 1e-9);
    }
  });

  it.each(everyLaw)('never says that a mean of 1.2 or 2 times the bound holds: %s', (name) => {
    for (const ratio of [1.2, 2]) {
      for (const seed of seeds) expect(judged(name, [ratio], { seed, cap: 4096 }).verdict).not.toBe('holds');
    }
  });

  it.each(everyLaw)('calls a claim at its bound violated no more often than its level: %s', (name) => {
    const repetitions = 200;
    let alarms = 0;
    for (let seed = 0; seed < repetitions; seed++) {
      // An unreachable resolution makes the test continue up to the cap.
      if (judged(name, [1], { seed: seed + 100, cap: 1024, alpha: 0.05, rho: -1 }).verdict === 'violated') alarms++;
    }
    expect(alarms / repetitions).toBeLessThanOrEqual(0.05);
  });

  it('finds and names one violated mean among many', () => {
    const ratios = [0.5, 0.9, 0.3, 2, 0.7, 0.1, 0.2, 0.4];
    const judgement = judged('exponential', ratios);
    expect(judgement).toMatchObject({ verdict: 'violated', cell: 3, reason: 'the mean is above the bound' });
    expect(judgement.runs).toBeLessThanOrEqual(256);
  });

  it('holds only if every mean does, and names the least resolved one', () => {
    expect(judged('exponential', [0.5, 0.8, 0.3])).toMatchObject({ verdict: 'holds', cell: 1 });
    expect(judged('exponential', [0.5, 1.04, 0.3], { cap: 256 })).toMatchObject({ verdict: 'inconclusive', cell: 1 });
  });

  it('lets the other means decide if one is nearly 0 except in rare runs', () => {
    const flat = new SampledMean();
    for (let i = 0; i < 4096; i++) flat.add(i === 100 ? 1e-3 : 1e-9);
    const alone = testCells([flat]);
    expect(alone).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining('effective runs') });

    const other = new SampledMean();
    for (let i = 0; i < 4096; i++) other.add(0.5);
    expect(testCells([flat, other]).verdict).toBe('holds');

    const rare = new SampledMean();
    for (let i = 0; i < 4096; i++) rare.add(i === 100 ? 100 : 1e-9);
    expect(testCells([rare, other]).verdict).toBe('inconclusive');
  });

  it('lets the other means decide if one has infinite variance and stays far below its bound', () => {
    const drawn = (runs: number, law: () => number): SampledMean => {
      const cell = new SampledMean();
      for (let i = 0; i < runs; i++) cell.add(law());
      return cell;
    };
    const other = drawn(4096, () => 0.5);
    for (const seed of seeds) {
      const rng = stream('judge', 'records', seed);
      const records = drawn(65536, () => 0.002 * laws['Pareto 1.5'](rng));
      records.add(200);
      expect(testCells([records]).reason).toContain('effective runs');
      expect(testCells([records, other]).verdict).toBe('holds');
      const hidden = drawn(65536, () => 1.2 * Math.exp(5 * rng.normal() - 12.5));
      expect(testCells([hidden, other]).verdict).toBe('inconclusive');
    }
  });

  it('never holds on a measure that is always 0, if there is no other', () => {
    const cell = new SampledMean();
    for (let i = 0; i < 4096; i++) cell.add(0);
    const judgement = testCells([cell]);
    expect(judgement).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('the measure is 0 in all'),
    });
    expect(judgement.runsNeeded).toBeUndefined();

    const other = new SampledMean();
    for (let i = 0; i < 4096; i++) other.add(0.5);
    expect(testCells([cell, other])).toMatchObject({ verdict: 'holds', cell: 1 });
  });

  it('needs fewer effective runs far below the bound', () => {
    expect(judged('lognormal 2', [0.01], { cap: 2048 }).verdict).toBe('holds');
    expect(judged('lognormal 2', [0.5], { cap: 2048 }).verdict).toBe('inconclusive');
  });

  it('is not misled by a tail that hides most of its mean', () => {
    const sigma = 5;
    for (let seed = 0; seed < 50; seed++) {
      const rng = stream('judge', 'hidden', seed);
      const cell = new SampledMean();
      for (const look of looks(4096)) {
        while (cell.values.length < look) cell.add(1.2 * Math.exp(sigma * rng.normal() - sigma ** 2 / 2));
        expect(cell.assess(0.05).reason, `seed ${seed}, ${look} runs`).toBeDefined();
      }
    }
  });

  it('never holds on a mean that rests on a few rare events', () => {
    const judgement = judged('rare, 1e-3', [0.5]);
    expect(judgement.verdict).toBe('inconclusive');
    expect(judgement.reason).toContain('effective runs');
    expect(judgement.runsNeeded).toBeGreaterThan(50000);
  });

  it('widens its limits and says so when the second moment may be infinite', () => {
    const { flags, mean, upper } = judged('Pareto 1.5', [0.9]);
    expect(flags).toEqual(['heavy tail']);
    expect(upper - mean).toBeGreaterThan(0.05);
    expect(judged('exponential', [0.9]).flags).toEqual([]);
  });

  it('rejects at once when a run diverges', () => {
    const cell = new SampledMean({ bound: 1e-3 });
    cell.add(Infinity);
    expect(testCells([cell, new SampledMean(), new SampledMean()])).toMatchObject({
      verdict: 'violated',
      cell: 0,
      runs: 1,
    });
  });

  it('allows a deterministic measure only rounding errors', () => {
    const always = (x: number) => {
      const cell = new SampledMean({ bound: 0.1 });
      for (let i = 0; i < 65536; i++) cell.add(x);
      return testCells([cell], { rho: 0 }).verdict;
    };
    expect(always(0.1 * (1 + 1e-12))).toBe('holds');
    expect(always(0.1 * (1 + 1e-3))).toBe('violated');
  });

  it('estimates the runs that settle a claim within a factor of 3', () => {
    const { runsNeeded } = judged('exponential', [1], { cap: 1024 });
    const { runs } = judged('exponential', [1], { cap: 65536 });
    expect(runsNeeded! / runs).toBeGreaterThan(1 / 3);
    expect(runsNeeded! / runs).toBeLessThan(3);
  });

  it('estimates the runs that refute a claim too', () => {
    const { verdict, runsNeeded } = judged('exponential', [1.2], { cap: 512 });
    expect(verdict).toBe('inconclusive');
    expect(runsNeeded).toBeGreaterThan(500);
    expect(runsNeeded).toBeLessThan(5000);
  });

  it('keeps its level when the sampler follows the evidence', () => {
    const repetitions = 200;
    let alarms = 0;
    for (let repetition = 0; repetition < repetitions; repetition++) {
      const rng = stream('adaptive', repetition);
      const cells = Array.from({ length: 8 }, () => new SampledMean());
      let highest = 0;
      for (let batch = 0; batch < 100; batch++) {
        const { cell, logE } = monitor(cells);
        highest = Math.max(highest, logE);
        for (let i = 0; i < 32; i++) cells[batch % 2 === 0 ? (batch / 2) % 8 : cell]!.add(laws.exponential(rng));
      }
      if (highest >= Math.log(20)) alarms++;
    }
    expect(alarms / repetitions).toBeLessThanOrEqual(0.05);
  });

  it('rejects an empty list of means', () => {
    expect(() => testCells([])).toThrow('no comparison to test');
  });
});

describe('monitor', () => {
  it('is the logarithm of the average e-value, and points to the largest', () => {
    const cells = [0, 3, 1].map((x) => {
      const cell = new SampledMean();
      cell.add(x);
      return cell;
    });
    const average = cells.reduce((sum, cell) => sum + Math.exp(cell.logE()), 0) / 3;
    const { logE, cell } = monitor(cells);
    expect(logE).toBeCloseTo(Math.log(average), 12);
    expect(cell).toBe(1);
  });
});
