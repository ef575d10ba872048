/** The costly cases of process.slow.ts. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { emptyFolder, start, writeText } from '../../cli/boundlab.ts';
import { isRunning, theorem, untilWritten } from './processFixtures.ts';

describe('a program that hangs', () => {
  it.each(['SIGINT', 'SIGKILL'] as const)('is ended by %s to boundlab', async (signal) => {
    const folder = emptyFolder();
    writeText(folder, 'hangs.ts', theorem('{}'));
    const { process: running, ended } = start(['check', './hangs.ts'], folder);
    const pid = await untilWritten(join(folder, 'pid'));
    running.kill(signal);
    await ended;
    await expect.poll(() => isRunning(pid), { timeout: 30_000 }).toBe(false);
  });
});
