/**
 * Records the runs of one test case with `recordCurve`, for the command `run` and the page. Nothing is decided here.
 */

import { type Row, recordCurve } from '../../engines/reproduce/record/recordCurve.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { outsideTheorem } from '../../model/simulation/cases/userTestCase.ts';
import { type EffortOptions, effortOf } from '../../model/simulation/effort.ts';
import { BYTES_PER_ROW, expectMemory } from '../../model/simulation/memory.ts';
import { TestRunner } from '../../model/simulation/run/testRunner.ts';
import { scenarioLabel, type TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';

export interface RecordingOptions extends Pick<EffortOptions, 'level'> {
  /** The number of runs of a random computation. Default 100. */
  readonly runs?: number;
  readonly seed?: number;
}

/** The runs of one test case. A row is one recorded iteration. */
export interface Recording {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  readonly seed: number;
  readonly scenario: string;
  /** The number of runs, which is 1 for a deterministic computation. */
  readonly runs: number;
  /** The hypothesis that the test case violates, if any. */
  readonly brokenHypothesis?: string;
  /** Has the constants, and computes exact expectations as `check` does. */
  readonly runner: TestRunner;
  /** Returns both sides of a claim, in each row of each run. */
  runsOf(claim: Claim): readonly (readonly Row[])[];
}

/** Returns the rows of all runs at each position of the first run. */
export function byPosition(recording: Recording, claim: Claim): Row[][] {
  const runs = recording.runsOf(claim);
  return runs[0].map((_, position) => runs.flatMap((rows) => rows[position] ?? []));
}

const RUNS = 100;

/** @throws InstanceError if the runs would not fit into memory. */
export function recordTestCase(underTest: TheoremUnderTest, testCase: TestCase, options: RecordingOptions): Recording {
  const { seed = 1, level } = options;
  const brokenHypothesis = outsideTheorem(underTest, testCase);
  const runner = new TestRunner(underTest, seed, effortOf({ level }));
  const bytes = BYTES_PER_ROW.sample * underTest.theorem.claims.length;
  const expectFit = (runs: number): void =>
    expectMemory(`theorem ${underTest.id}`, runs, testCase.parameters.T || 1, bytes);
  // The test for randomness takes one run.
  expectFit(1);
  const runs = runner.isRandom(testCase) ? (options.runs ?? RUNS) : 1;
  expectFit(runs);
  const prepared = runner.prepare(testCase, 'float64');
  const run = { underTest, prepared, hasBound: true, ignoresHypotheses: brokenHypothesis !== undefined };
  const record = (claim: Claim): Row[][] =>
    Array.from({ length: runs }, (_, i) => recordCurve({ ...run, claim, streams: runner.streams(testCase, i) }));
  const recorded = new Map<Claim, Row[][]>();
  const runsOf = (claim: Claim): Row[][] => recorded.getOrInsertComputed(claim, () => record(claim));
  return {
    underTest,
    testCase,
    seed,
    scenario: scenarioLabel(testCase.instance),
    runs,
    brokenHypothesis,
    runner,
    runsOf,
  };
}
