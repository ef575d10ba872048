import type { Streams } from '../numerics/random.js';
import type { Scalar } from '../numerics/spaces/space.js';
import type { Prepared, Trial } from './experiment.js';
import type { ObservedRow } from './theorem.js';

/** How many steps of a sampled run are compared. */
const CHECKPOINTS = 5;
/** Most runs that go side by side. */
const TOGETHER = 256;

/** A few steps of a run, spread evenly on the logarithmic scale, the last one included. */
export function checkpoints(horizon: number): number[] {
  const steps = Array.from({ length: CHECKPOINTS }, (_, i) => Math.round(horizon ** ((i + 1) / CHECKPOINTS)));
  return [...new Set(steps)].filter((k) => k <= horizon);
}

/** Many runs of one trial, drawn as needed, with every symbol of every compared row kept. */
export class Ensemble {
  readonly scope: Readonly<Record<string, Scalar>>;
  /** samples[run][row] */
  private readonly samples: (readonly ObservedRow[])[] = [];
  private readonly at: readonly number[] | undefined;
  /** Rounding errors of the rows of the first run. */
  readonly floors: readonly Readonly<Record<string, number>>[];

  constructor(
    private readonly prepared: Prepared,
    readonly trial: Trial,
    private readonly streams: (run: number) => Streams,
  ) {
    this.at = trial.parameters.T === undefined ? undefined : checkpoints(trial.parameters.T);
    const first = prepared.run(streams(0), this.at);
    this.scope = first.scope;
    this.floors = first.floors;
    this.samples.push(first.rows);
  }

  get runs(): number {
    return this.samples.length;
  }

  /** Draws runs until there are `count`; run i is the same however many are drawn, and when. */
  ensure(count: number): void {
    while (this.runs < count) {
      const next = Array.from({ length: Math.min(count - this.runs, TOGETHER) }, (_, i) => this.streams(this.runs + i));
      this.prepared.expect?.(next);
      for (const streams of next) this.samples.push(this.prepared.run(streams, this.at, true).rows);
    }
  }

  /** The rows of one run. */
  rows(run: number): readonly ObservedRow[] {
    return this.samples[run];
  }
}
