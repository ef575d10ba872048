/** Definitions that undecided.slow.ts and undecided.release.ts share. */
import { expect, vi } from 'vitest';
import { property } from '../../src/fast-check.ts';
import { theorem } from '../../src/index.ts';
import { runDetails } from '../support/runDetails.ts';
import '../../src/vitest.ts';

export const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
export const ONLY_PROOF = expect.stringContaining('only the proof supports');
export const uniform = (claim: string) => theorem({ where: ['z ~ Uniform(0, 1)', '0 <= a <= 1'], claim });

export const run = (subject: Parameters<typeof property>[0], numRuns = 5) =>
  runDetails(property(subject), { seed: 1, numRuns, endOnFailure: true });
