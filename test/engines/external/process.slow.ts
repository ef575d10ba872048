/** Tests that an external program never outlives boundlab. */

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeText } from '../../cli/boundlab.ts';
import { isRunning, theorem, untilWritten } from './processFixtures.ts';

describe('a program that hangs', () => {
  it('is killed when a step exceeds its time limit', async () => {
    const folder = emptyFolder();
    const { status, stderr } = await boundlab(
      ['run', writeText(folder, 'hangs.ts', theorem('{ seconds: 1 }'))],
      folder,
    );
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining('no weights within 1 s') });
    const pid = await untilWritten(join(folder, 'pid'));
    await expect.poll(() => isRunning(pid), { timeout: 30_000 }).toBe(false);
  });
});
