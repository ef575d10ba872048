/** Stores the results of the benchmarks of `ask`, so that a run can resume. */

import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ResultCache } from '../../src/engines/inference/cache.ts';

/** Processor seconds of this program so far. */
export const clock = (): number => process.cpuUsage().user / 1e6;

/** Reads a file of JSON lines. A missing file is empty. */
export const linesOf = <T>(file: string): T[] =>
  (existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []).filter(Boolean).map((line) => JSON.parse(line) as T);

interface Timed {
  readonly name: string;
  readonly result: unknown;
  readonly seconds: number;
}

/**
 * Caches the PEPs of one question with their solving times, so that a cached answer is reported with its original cost.
 */
export class TimedWork implements ResultCache {
  private readonly file: string;
  private readonly known: Map<string, Timed>;
  private readonly counted = new Set<string>();
  private began = clock();
  private missed = 0;

  constructor(folder: string, id: string) {
    this.file = join(folder, `${createHash('sha256').update(id).digest('hex').slice(0, 16)}.jsonl`);
    this.known = new Map(linesOf<Timed>(this.file).map((timed) => [timed.name, timed]));
  }

  get seconds(): number {
    return clock() - this.began;
  }

  get(name: string): unknown {
    const entry = this.known.get(name);
    if (!entry) this.missed = clock();
    else if (!this.counted.has(name)) this.began -= entry.seconds;
    this.counted.add(name);
    return entry?.result;
  }

  set(name: string, result: unknown): void {
    const entry = { name, result, seconds: clock() - this.missed };
    this.known.set(name, entry);
    appendFileSync(this.file, `${JSON.stringify(entry)}\n`);
  }
}
