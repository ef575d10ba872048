/** Runs the command line of this checkout, and of others that a benchmark compares it with. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type TimedProcess, timedProcess } from './processorTime.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const MAX_SECONDS = 600;

const programOf = (checkout: string): string => resolve(checkout, 'dist', 'cli', 'main.js');

/** Splits the arguments of a benchmark into built checkouts, of which this one is the first, and other words. */
export function readCheckouts(args: readonly string[]): { checkouts: string[]; words: string[] } {
  const others = args.filter((word) => existsSync(programOf(word)));
  return { checkouts: [ROOT, ...others], words: args.filter((word) => !others.includes(word)) };
}

/** Runs `boundlab ARGS` in an empty folder, which has the file `mine.ts` if its source is given. */
export function timedCommand(checkout: string, args: readonly string[], source?: string): TimedProcess {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    if (source !== undefined) writeFileSync(join(folder, 'mine.ts'), source);
    return timedProcess([programOf(checkout), ...args], folder, MAX_SECONDS);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const theoremSource = (spec: object): string =>
  `import { theorem } from 'boundlab';\nexport default theorem(${JSON.stringify(spec)});\n`;

/** Checks the theorem in a source text. `result` is its verdict, 'proved', 'error' or 'unfinished'. */
export function timedCheck(checkout: string, source: string, ...flags: string[]): TimedProcess & { result: string } {
  const timed = timedCommand(checkout, ['check', './mine.ts', '--quiet', '--json', ...flags], source);
  if (Number.isNaN(timed.seconds)) return { ...timed, result: 'unfinished' };
  const { verdict = 'error', stages } = JSON.parse(timed.stdout || '{}');
  return { ...timed, result: verdict === 'holds' && stages.proof === 'holds' ? 'proved' : verdict };
}
