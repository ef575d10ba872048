/** Runs the steps of `npm run update`, and reports their errors. */
import { spawnSync } from 'node:child_process';
import { EXIT } from '../../src/cli/terminal/usage.ts';

export const VITEST = 'node_modules/vitest/vitest.mjs';

export async function step<T>(name: string, run: () => T | Promise<T>): Promise<T> {
  console.log(`== ${name}`);
  return await run();
}

/** Makes the command fail, but lets the other steps run. */
export function reportError(where: string, problem: string, hint: string): void {
  console.error(`${where}: error: ${problem}\n  hint: ${hint}`);
  process.exitCode = 1;
}

/** Runs a script, and ends the command if it fails. */
export function runNode(args: readonly string[], variables: NodeJS.ProcessEnv = {}): void {
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit', env: { ...process.env, ...variables } });
  if (status !== 0) process.exit(status ?? 1);
}

export const build = (...targets: string[]): void => runNode(['scripts/build/build.mjs', ...targets]);

/** Returns the JSON lines of a command, whatever their verdicts. It ends the update if the command did not finish. */
export function boundlab<Line>(...args: string[]): Line[] {
  const { stdout, status } = spawnSync(process.execPath, ['dist/cli/main.js', ...args, '--json'], {
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const hasVerdict = status === EXIT.passed || status === EXIT.failed || status === EXIT.inconclusive;
  if (!hasVerdict) process.exit(status ?? 1);
  if (status !== EXIT.passed) process.exitCode = 1;
  const lines = stdout.split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line));
}
