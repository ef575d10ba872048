/** Tests the result folders of `check --out`: resuming, interruption, shards and merging. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { boundlab, CHEAP_THEOREM, emptyFolder, start, writeText } from '../boundlab.ts';

const IDS = ['gd/pl-linear', 'gd/convex-last-iterate-exact', 'model-compression/stochastic-rounding'];
const sorted = (text: string): string[] =>
  text
    .replace(/"seconds":[^,]+/g, '')
    .split('\n')
    .sort();
const resultFiles = (folder: string): string[] => readdirSync(folder).filter((name) => name.endsWith('.json'));

describe('boundlab check --out', () => {
  it('saves each verdict, reuses it, and recomputes it after the theorem file changes', async () => {
    const folder = emptyFolder();
    const path = writeText(folder, 'mine.ts', CHEAP_THEOREM);
    const args = ['check', path, IDS[0], '--out', 'results'];
    const first = await boundlab(args, folder);
    expect(first).toMatchObject({ status: 0, stderr: expect.stringContaining('[2/2]') });
    expect(resultFiles(join(folder, 'results')).sort()).toEqual(['gd--pl-linear.json', 'mine.json']);

    const again = await boundlab(args, folder);
    expect(again).toMatchObject({ status: 0, stderr: '2 of 2 verdicts are in results already.\n' });

    writeText(folder, 'mine.ts', CHEAP_THEOREM.replace('<=', '>='));
    expect(await boundlab(args, folder)).toMatchObject({ status: 1, stderr: expect.stringContaining('[2/2]') });
  });

  it('rejects a folder with results for other options, and a path that is a file', async () => {
    const folder = emptyFolder();
    await boundlab(['check', IDS[2], '--out', 'results'], folder);
    const other = await boundlab(['check', IDS[2], '--out', 'results', '--seed', '2'], folder);
    expect(other.status).toBe(2);
    expect(other.stderr).toBe(
      'results: error: the folder has results for seed 1, not for seed 2\n  hint: Repeat the original options, or choose another folder.\n',
    );
    writeFileSync(join(folder, 'file'), '');
    expect(await boundlab(['check', IDS[2], '--out', 'file'], folder)).toMatchObject({
      status: 2,
      stderr: '--out file: error: this is a file, not a folder\n',
    });
  });

  it.each(['--out', '--junit'])('fails immediately if %s cannot be written', async (flag) => {
    const { status, stdout, stderr } = await boundlab(['check', IDS[2], flag, '/proc/boundlab/x']);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^\/proc\/boundlab\/.*: error: cannot write the file: no such file or folder/);
  });

  it('prints a verdict even if it cannot be saved, and leaves no partial file', async () => {
    const folder = emptyFolder();
    const out = join(folder, 'results');
    mkdirSync(join(out, 'model-compression--stochastic-rounding.json'), { recursive: true });
    writeFileSync(
      join(out, '.boundlab'),
      JSON.stringify({ schema: 'boundlab/results@1', seed: 1, level: 'default', theorems: [IDS[2]] }),
    );
    const { status, stdout, stderr } = await boundlab(['check', IDS[2], '--out', out], folder);
    expect(status).toBe(2);
    expect(stdout).toContain('1 passed (seed 1, ');
    expect(stderr).toContain(
      'model-compression--stochastic-rounding.json: error: cannot write the file: it is a folder',
    );
    expect(readdirSync(out).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  it('stops on a signal, saves the finished verdicts, and explains how to resume', async () => {
    const folder = emptyFolder();
    const { process, ended } = start(['check', 'gd/*', '--out', 'results', '--workers', '1'], folder);
    const out = join(folder, 'results');
    const finished = (): number => {
      try {
        return resultFiles(out).length;
      } catch {
        return 0;
      }
    };
    while (finished() === 0) await setTimeout(50);
    process.kill('SIGINT');
    const { status, stdout } = await ended;
    expect(status).toBe(130);
    expect(stdout).toMatch(/^INCOMPLETE: \d+ tasks left\. The finished results are in results, /m);
    for (const name of resultFiles(out))
      expect(JSON.parse(readFileSync(join(out, name), 'utf8'))).toHaveProperty('verdict');
  });
});

describe('boundlab check --shard and boundlab cluster merge', () => {
  it('merges the results of shards into those of a single run', async () => {
    const folder = emptyFolder();
    const shards = ['1/2', '2/2'].map((shard) =>
      boundlab(['check', ...IDS, '--shard', shard, '--out', `s${shard[0]}`], folder),
    );
    const [unsharded] = await Promise.all([boundlab(['check', ...IDS, '--json']), ...shards]);
    const merged = await boundlab(['cluster', 'merge', 's1', 's2', '--json'], folder);
    expect(merged.status).toBe(0);
    expect(sorted(merged.stdout)).toEqual(sorted(unsharded.stdout));

    const half = await boundlab(['cluster', 'merge', 's1'], folder);
    expect(half.status).toBe(2);
    expect(half.stderr).toContain(
      'error: only 2 of 3 results are present\n  hint: Missing: gd/convex-last-iterate-exact.',
    );
  });

  it('rejects shards with different options, and folders without results', async () => {
    const folder = emptyFolder();
    await Promise.all(
      ['1', '2'].map((seed) => boundlab(['check', IDS[2], '--seed', seed, '--out', `s${seed}`], folder)),
    );
    expect((await boundlab(['cluster', 'merge', 's1', 's2'], folder)).stderr).toContain('not for seed 1');
    expect((await boundlab(['cluster', 'merge', '.'], folder)).stderr).toContain(
      'a folder that `boundlab check --out` wrote',
    );
  });
});
