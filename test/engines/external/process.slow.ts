/** Tests that an external program never outlives boundlab. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, start, writeText } from '../../cli/boundlab.ts';
import { inReleaseSuite } from '../../support/tiers.ts';

const DESCENT = fileURLToPath(new URL('plainDescent.mjs', import.meta.url));
const command = `echo $$ > pid; exec "${process.execPath}" "${DESCENT}" hangs`;

const theorem = (options: string): string => `import { theorem } from 'boundlab';
    import { program } from 'boundlab/external';
    export default theorem({ assumes: ['convex', 'minimizer'], method: program(${JSON.stringify(command)}, {}, ${options}), claim: 'gap >= 0' });`;

async function untilWritten(path: string): Promise<number> {
  const read = (): string => {
    try {
      return readFileSync(path, 'utf8');
    } catch {
      return '';
    }
  };
  await expect.poll(read, { timeout: 30_000 }).toMatch(/\d+\n/);
  return Number(read());
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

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

inReleaseSuite(() => {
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
});
