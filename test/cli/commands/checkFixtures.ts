/** Definitions that the tests of the `check` command share. */

import { expect } from 'vitest';
import { boundlab, emptyFolder } from '../boundlab.ts';

export const TRUE = ['gd/convex-last-iterate-exact', 'model-compression/stochastic-rounding'];
export const KNOWN_FALSE = 'momentum/heavy-ball-counterexample';

export const withoutTimings = (text: string): string => text.replace(/"seconds":[^,]+/g, '"seconds":0');

/** Runs `check` in a folder, and compares its output without timings to a file. */
export async function expectOutput(
  name: string,
  args: readonly string[],
  status: number,
  folder = emptyFolder(),
): Promise<void> {
  const ended = await boundlab(['check', ...args, '--quick', '--quiet'], folder);
  expect(ended).toMatchObject({ status, stderr: '' });
  const output = ended.stdout.replace(/\d+\.\d s\)/g, '_ s)');
  await expect(output).toMatchFileSnapshot(`snapshots/check-${name}.txt`);
  const prose = output.split('\n').filter((line) => !/boundlab |^ {2}claim \d/.test(line));
  expect(prose.filter((line) => line.length > 100)).toEqual([]);
}
