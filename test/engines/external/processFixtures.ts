/** Definitions that process.slow.ts and process.release.ts share. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';

export const DESCENT = fileURLToPath(new URL('plainDescent.mjs', import.meta.url));
export const command = `echo $$ > pid; exec "${process.execPath}" "${DESCENT}" hangs`;

export const theorem = (options: string): string => `import { theorem } from 'boundlab';
    import { program } from 'boundlab/external';
    export default theorem({ assumes: ['convex', 'minimizer'], method: program(${JSON.stringify(command)}, {}, ${options}), claim: 'gap >= 0' });`;

export async function untilWritten(path: string): Promise<number> {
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

export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
