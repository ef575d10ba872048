/** Tests that corrupted input gives a clear error within limits of time and memory, and never a crash. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { asUsageError } from '../../src/cli/terminal/usage.ts';
import { BoundlabError, UnsupportedError } from '../../src/common/errors.ts';
import { stream } from '../../src/numerics/random.ts';
import { byTier, oneIn, SEED } from '../support/tiers.ts';
import { inputPoints } from './entrances.ts';
import { corrupt, USER_ERROR } from './spoil.ts';

/** The number of corrupted inputs. */
const INPUTS = byTier({ gate: 2100, robustness: 21_000 });
const EACH = Math.ceil(INPUTS / inputPoints.length);
/** The limits on processor seconds, on memory in kilobytes, and on the characters of a message. */
const LONGEST = 10;
const LARGEST = 1e6;
const SENTENCE = 1200;

/** Returns the reason why an error is not an acceptable message for the user, if there is one. */
function defectOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return `${String(error)} was thrown`;
  if (error.name === 'CommanderError') return defectOf(asUsageError(error));
  if (error.message === USER_ERROR) return undefined;
  const told = error instanceof BoundlabError || error instanceof UnsupportedError;
  if (!told) return error.stack;
  const { message } = error;
  return message.includes('\n') || message.length > SENTENCE ? `no sentence: ${message.slice(0, 200)}` : undefined;
}

describe('malformed input', () => {
  beforeEach(() => {
    vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  });
  afterEach(() => {
    vi.restoreAllMocks();
  });

  it.each(oneIn(3, inputPoints))(
    'is told in one sentence, soon: $name',
    { timeout: Math.max(60_000, 200 * EACH) },
    async ({ name, valid, enter }) => {
      await enter(valid() as never);
      for (let i = 0; i < EACH; i++) {
        const { value, how } = corrupt(valid(), stream(SEED, name, i));
        const began = process.cpuUsage();
        const before = process.resourceUsage().maxRSS;
        let found: string | undefined;
        try {
          await enter(value as never);
        } catch (error) {
          found = defectOf(error);
        }
        const seconds = process.cpuUsage(began).user / 1e6;
        expect(found, `${name}, number ${i}, ${how}`).toBeUndefined();
        expect(seconds, `${name}, number ${i}, ${how}`).toBeLessThan(LONGEST);
        // This is the peak of the whole process, so only its growth is due to this input.
        const { maxRSS } = process.resourceUsage();
        if (maxRSS > before) expect(maxRSS, `memory of ${name}, number ${i}, ${how}`).toBeLessThan(LARGEST);
      }
    },
  );
});
