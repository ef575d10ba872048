/** Tests the error messages for invalid commands and options. */

import { describe, expect, it } from 'vitest';
import { boundlab } from '../boundlab.ts';

/** Invalid command lines and their error messages. */
const INVALID: readonly (readonly [string, string])[] = [
  ['chek', "boundlab: error: unknown command 'chek'\n  hint: Did you mean check? See boundlab --help."],
  ['check --nope', "boundlab: error: unknown option '--nope'\n  hint: See boundlab --help."],
  ['show', "boundlab: error: missing required argument 'theorem'\n  hint: See boundlab --help."],
  ['check --shard 0/0', '--shard: error: expected I/N with 1 <= I <= N, such as 1/4, got "0/0"'],
  ['check --shard 3/2', '--shard: error: expected I/N with 1 <= I <= N, such as 1/4, got "3/2"'],
  ['check --workers 0', '--workers: error: expected an integer >= 1, got "0"'],
  ['check --seed x', '--seed: error: expected an integer >= 0, got "x"'],
  ['check --runs 1.5', '--runs: error: expected an integer >= 1, got "1.5"'],
  ['check --level heavy', '--level: error: expected one of default, full, deep, got "heavy"'],
  ['check --alpha 2', '--alpha: error: expected a number between 0 and 1, got "2"'],
  [
    'check gd/convex-last-iterat',
    'gd/convex-last-iterat: error: no theorem has this id\n  hint: Did you mean "gd/convex-last-iterate-exact"? boundlab list shows all.',
  ],
  ['check gd', 'gd: error: no theorem has this id\n  hint: Did you mean "gd/*"?'],
  [
    'worst-case gd/pl-linear --steps 0',
    'worst case of gd/pl-linear: error: the number of steps must be a positive integer, not 0',
  ],
  [
    'run gd/pl-linear --claim-index 9',
    'claim: error: gd/pl-linear has no claim with index 9\n  hint: The indices go from 0 to 1.',
  ],
  [
    'check gd/pl-linear --evaluations 900 --shard 3/3',
    '--shard: error: 900 evaluations can be split into at most 2 shards, not 3\n  hint: Ask for more --evaluations, or a --budget.',
  ],
  [
    'worst-case gd/pl-linear --set L',
    '--set: error: expected NAME=VALUE with a number or a formula, such as eta=1/L, got "L"',
  ],
  [
    'new theorem My_Bound',
    'boundlab new theorem: error: "My_Bound" is not a valid name\n  hint: Use a name in lower case, such as my-bound or mine/my-bound.',
  ],
];

describe('invalid command lines', () => {
  it.each(INVALID)('%s: an error on stderr, exit status 2', async (line, message) => {
    expect(await boundlab(line.split(' '))).toEqual({ status: 2, stdout: '', stderr: `${message}\n` });
  });

  it('hides the options of run that have no effect', async () => {
    const check = await boundlab(['check', '--help']);
    const run = await boundlab(['run', '--help']);
    for (const option of ['--workers', '--alpha', '--quiet']) {
      expect(check.stdout).toContain(` ${option} `);
      expect(run.stdout).not.toContain(option);
    }
  });

  it('lists the commands with --help, and fails without a command', async () => {
    expect((await boundlab([])).status).toBe(2);
    const { status, stdout } = await boundlab(['--help']);
    expect(status).toBe(0);
    for (const name of ['list', 'show', 'check', 'run', 'replay', 'new', 'builtins', 'verify', 'cluster'])
      expect(stdout).toMatch(new RegExp(`^ +${name} `, 'm'));
    expect(stdout.match(/(?<=^ {2})[a-z-]+(?= {2})/gm)?.slice(0, 4)).toEqual([
      'survey',
      'check',
      'reproduce',
      'replay',
    ]);
    expect(stdout.split(/^Experimental.*/m)[1]).toMatch(/^ {2}run /m);
  });
});
