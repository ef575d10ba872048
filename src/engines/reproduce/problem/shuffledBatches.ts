/**
 * Draws mini-batches without replacement, as training code does: each pass reads all rows in a new random order.
 *
 * With 5 rows, batches of 2, and the orders (3, 0, 4, 1, 2) and (1, 4, 0, 2, 3), a run gets
 *
 *     (3, 0)   (4, 1)   (2, 1)   (4, 0)   (2, 3)
 *
 * The third batch ends one pass and begins the next, so every batch has the same size and cost.
 *
 * A counter of calls would not do. A method such as SAM evaluates one sample at two points, by handing over a stream
 * in the same state twice. So the next number of the stream names the sample, and only a new name gets a new batch.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { type Stream, type Streams, shuffled } from '../../../numerics/random.ts';

/** A method may return to any of this many samples. */
const REMEMBERED = 4096;

/** The position of one run in its passes. */
class Passes {
  private order: readonly number[] = [];
  private position = 0;
  private count = 0;
  private recent = new Map<number, number[]>();
  private older = new Map<number, number[]>();
  private readonly shuffle: (pass: number) => readonly number[];

  constructor(shuffle: (pass: number) => readonly number[]) {
    this.shuffle = shuffle;
  }

  batchOf(sample: number, size: number): number[] {
    const known = this.recent.get(sample) ?? this.older.get(sample);
    if (known) return known;
    if (this.recent.size === REMEMBERED) {
      this.older = this.recent;
      this.recent = new Map();
    }
    const batch = new Array<number>(size);
    for (let i = 0; i < size; i++) batch[i] = this.nextRow();
    this.recent.set(sample, batch);
    return batch;
  }

  private nextRow(): number {
    if (this.position === this.order.length) {
      this.order = this.shuffle(this.count++);
      this.position = 0;
    }
    return this.order[this.position++];
  }
}

/**
 * Returns a function that draws the next batch of a run, as positions among `count` rows.
 *
 * @param owner - Tells apart the orders of the workers.
 */
export function shuffledBatches(count: number, size: number, owner: string): (random: Stream) => number[] {
  const byRun = new WeakMap<Streams, Passes>();
  return (random) => {
    const { run } = random;
    if (!run) throw new UnsupportedError('batches without replacement can only be drawn along a run');
    if (!byRun.has(run)) byRun.set(run, new Passes((pass) => shuffled(count, run.of(`order of ${owner}`, pass))));
    return byRun.get(run)!.batchOf(random.uniform(), size);
  };
}
