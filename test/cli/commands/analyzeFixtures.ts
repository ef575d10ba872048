/** Definitions that analyze.slow.ts and analyze.release.ts share. */
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import type { AnalysisResult } from '../../../src/api/analyze.ts';
import { ROOT } from '../../docs/pages.ts';
import { boundlab, jsonLines } from '../boundlab.ts';

export const inRepository = (line: string) => boundlab(line.split(' '), fileURLToPath(ROOT));

export async function json<T>(line: string): Promise<T> {
  const ended = await inRepository(`${line} --json --quiet`);
  expect(ended).toMatchObject({ status: 0, stderr: '' });
  return jsonLines<T>(ended)[0];
}

/** A deterministic run stays below its bound, and reaches the target no later than guaranteed. */
export function expectWithinGuarantees({ methods, target }: AnalysisResult): void {
  for (const { method, run, bound, stochastic, observed, guaranteed } of methods) {
    expect(bound.values.at(-1), method).toBeLessThanOrEqual(target * (1 + 1e-6));
    if (stochastic) continue;
    expect(observed ?? Number.POSITIVE_INFINITY, method).toBeLessThanOrEqual(guaranteed);
    // The bounds decrease, so it suffices to compare with their next point.
    for (const [i, k] of run.k.entries())
      expect(run.values[i], `${method}, k = ${k}`).toBeLessThanOrEqual(
        bound.values[bound.k.findIndex((next) => next >= k)],
      );
  }
}
