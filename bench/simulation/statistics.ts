/** Measures the power and the level of the sequential test for expectations. */

import { pathToFileURL } from 'node:url';
import { BettingTest } from '../../src/engines/testing/statistics/betting.ts';
import { SampledMean } from '../../src/engines/testing/statistics/sampledMean.ts';
import { type TestOutcome, testCells } from '../../src/engines/testing/statistics/sequentialTest.ts';
import { ALPHA_CHECK, looks } from '../../src/model/simulation/samplingSchedule.ts';
import { stream } from '../../src/numerics/random.ts';
import { type Law, laws } from '../../test/engines/testing/statistics/laws.ts';
import { table } from '../shared/table.ts';

const RATIOS = [1.05, 1.2, 2, 10];
const CAP = 65536;

/** Returns the median number of runs until a mean of `ratio` times the bound is rejected. */
function runsToReject(name: string, law: Law, ratio: number): string {
  const repetitions = 25;
  const runs = Array.from({ length: repetitions }, (_, repetition) => {
    const rng = stream('power', name, ratio, repetition);
    const test = new BettingTest();
    for (let n = 1; n <= CAP; n++) {
      test.add(ratio * law(rng));
      if ((n < 64 || n % 16 === 0) && test.logE() >= -Math.log(ALPHA_CHECK)) return n;
    }
    return Infinity;
  });
  const median = runs.sort((a, b) => a - b)[repetitions >> 1]!;
  return Number.isFinite(median) ? String(median) : `> ${CAP}`;
}

/** Returns the false-alarm rate at each level, for a mean at the bound that is tested every 16 runs up to 4096. */
function falseAlarms(name: string, law: Law, levels: readonly number[]): string[] {
  const repetitions = 500;
  const alarms = levels.map(() => 0);
  for (let repetition = 0; repetition < repetitions; repetition++) {
    const rng = stream('alarm', name, repetition);
    const test = new BettingTest();
    let highest = 0;
    for (let n = 1; n <= 4096; n++) {
      test.add(law(rng));
      if (n % 16 === 0) highest = Math.max(highest, test.logE());
    }
    for (const [i, level] of levels.entries()) if (highest >= -Math.log(level)) alarms[i]!++;
  }
  return alarms.map((count) => String(count / repetitions));
}

/** Returns the frequency of each verdict, and the median number of runs. */
function verdicts(name: string, law: Law, ratio: number): string {
  const repetitions = 25;
  const outcomes = Array.from({ length: repetitions }, (_, repetition) => {
    const rng = stream('verdict', name, ratio, repetition);
    const cell = new SampledMean();
    let judgement: TestOutcome | undefined;
    for (const look of looks(16384)) {
      while (cell.values.length < look) cell.add(ratio * law(rng));
      judgement = testCells([cell]);
      if (judgement.verdict !== 'inconclusive') break;
    }
    return judgement!;
  });
  const share = (verdict: string) => outcomes.filter((o) => o.verdict === verdict).length / repetitions;
  const runs = outcomes.map((o) => o.runs).sort((a, b) => a - b)[repetitions >> 1]!;
  return `${runs}: ${share('holds')} h, ${share('violated')} v`;
}

/** Returns the time to process one observation. */
function nanoseconds(): number {
  const rng = stream('time');
  const ys = Float64Array.from({ length: 1 << 20 }, () => laws.exponential(rng));
  const start = performance.now();
  const test = new BettingTest();
  for (let i = 0; i < ys.length; i++) test.add(ys[i]!);
  return ((performance.now() - start) / ys.length) * 1e6;
}

/** Runs the test on distributions from light-tailed to very heavy-tailed. It takes about ten seconds. */
export async function statisticsBench(): Promise<string> {
  const all = Object.entries<Law>(laws);
  const levels = [0.05, 0.01];
  const ratios = [0.5, 0.9, 1, 1.05];
  return [
    `Median runs to reject a mean of r times the bound, level ${ALPHA_CHECK}`,
    table(
      ['law', ...RATIOS.map((ratio) => `r = ${ratio}`)],
      all.map(([name, law]) => [name, ...RATIOS.map((ratio) => runsToReject(name, law, ratio))]),
    ),
    'False alarms at the bound, any time up to 4096 runs',
    table(
      ['law', ...levels.map((level) => `level ${level}`)],
      all.map(([name, law]) => [name, ...falseAlarms(name, law, levels)]),
    ),
    'Verdicts at r times the bound, resolution 0.05, up to 16384 runs: median runs, share of holds and violated',
    table(
      ['law', ...ratios.map((ratio) => `r = ${ratio}`)],
      all.map(([name, law]) => [name, ...ratios.map((ratio) => verdicts(name, law, ratio))]),
    ),
    `One bet on one observation: ${nanoseconds().toFixed(0)} ns`,
  ].join('\n\n');
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) console.log(await statisticsBench());
