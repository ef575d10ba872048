/** Samples many runs of one test case for a statistical test. */

import { pow } from '../../../numerics/pow.ts';
import type { Streams } from '../../../numerics/random.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Measurements } from '../../definitions/subject.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { Prepared } from './prepareRuns.ts';

/** The number of iterations of a sampled run at which a claim is compared. */
const CHECKPOINTS = 5;
/** The maximum number of runs that an external optimizer executes in one request. */
const BATCH_SIZE = 256;

/** Returns a few iterations that are evenly spaced on a logarithmic scale, including the last. */
export function checkpoints(horizon: number): number[] {
  const steps = Array.from({ length: CHECKPOINTS }, (_, i) => Math.round(pow(horizon, (i + 1) / CHECKPOINTS)));
  return [...new Set(steps)].filter((k) => k <= horizon);
}

/** The runs of one test case. They are sampled on demand, and their compared rows are stored. */
export class Ensemble {
  readonly scope: Readonly<Record<string, Scalar>>;
  /** samples[run][row] */
  private readonly samples: (readonly Measurements[])[] = [];
  private readonly at: readonly number[] | undefined;
  /** Rounding errors of the rows of the first run. */
  readonly roundingErrors: readonly Readonly<Record<string, number>>[];
  private readonly prepared: Prepared;
  readonly testCase: TestCase;
  private readonly streams: (run: number) => Streams;

  constructor(prepared: Prepared, testCase: TestCase, streams: (run: number) => Streams) {
    this.prepared = prepared;
    this.testCase = testCase;
    this.streams = streams;
    this.at = testCase.parameters.T === undefined ? undefined : checkpoints(testCase.parameters.T);
    const first = prepared.run(streams(0), this.at);
    this.scope = first.scope;
    this.roundingErrors = first.roundingErrors;
    this.samples.push(first.rows);
  }

  get runs(): number {
    return this.samples.length;
  }

  /** Samples runs until there are `count`. Run i does not depend on how many are sampled, or when. */
  ensure(count: number): void {
    while (this.runs < count) {
      const next = Array.from({ length: Math.min(count - this.runs, BATCH_SIZE) }, (_, i) =>
        this.streams(this.runs + i),
      );
      this.prepared.expect?.(next);
      for (const streams of next) this.samples.push(this.prepared.run(streams, this.at, true).rows);
    }
  }

  /** The rows of one run. */
  rows(run: number): readonly Measurements[] {
    return this.samples[run];
  }
}
