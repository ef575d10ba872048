/** Saves the intermediate results of `ask --out`, so that an interrupted run can resume. */

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { ResultCache } from '../../engines/inference/cache.ts';
import { checksum } from './checksums.ts';
import { defaultOutputPath, expectWritable, unwritable } from './files.ts';

/** JSON cannot represent infinities or NaN, so they are wrapped in an object. */
const encodeNonFinite = (_: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isFinite(value) ? { nonFinite: String(value) } : value;
const decodeNonFinite = (_: string, value: { readonly nonFinite?: string } | null): unknown =>
  value?.nonFinite === undefined ? value : Number(value.nonFinite);

/**
 * An append-only log with one result and its checksum per line. Each result is written immediately, so it survives a
 * crash. A truncated or edited line fails its checksum, and that result is recomputed.
 */
export class ResultLog implements ResultCache {
  private readonly path: string;
  private readonly results = new Map<string, unknown>();

  /** @param inputs - Everything that the results depend on. Its hash is the name of the file. */
  constructor(folder: string, inputs: readonly unknown[]) {
    this.path = defaultOutputPath(folder, `${checksum(JSON.stringify(inputs))}.asked`);
    expectWritable(this.path);
    for (const line of existsSync(this.path) ? readFileSync(this.path, 'utf8').split('\n') : []) {
      const [, sum, text] = /^(\w+) (.*)$/.exec(line) ?? [];
      if (text && sum === checksum(text)) this.results.set(...(JSON.parse(text, decodeNonFinite) as [string, unknown]));
    }
  }

  get size(): number {
    return this.results.size;
  }

  get(name: string): unknown {
    return this.results.get(name);
  }

  set(name: string, result: unknown): void {
    this.results.set(name, result);
    const text = JSON.stringify([name, result], encodeNonFinite);
    try {
      // The newline comes first, because a crash may have truncated the previous line.
      appendFileSync(this.path, `\n${checksum(text)} ${text}`);
    } catch (error) {
      throw unwritable(this.path, error);
    }
  }
}
