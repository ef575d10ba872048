/** Tests `cluster submit` with fake scheduler commands, and the division of tasks into shards. */

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listTasks, selectShard } from '../../../src/api/tasks.ts';
import { formatRanges } from '../../../src/cli/cluster/slurm.ts';
import { shellLine } from '../../../src/common/shell.ts';
import { folderWith, shell } from './submitFixtures.ts';

describe('boundlab cluster submit', () => {
  // These are the messages of Slurm 22.05.
  it.each([
    [
      'an unknown partition',
      'echo "sbatch: error: invalid partition specified: mian" >&2; exit 1',
      '--partition: error: the cluster has no partition "mian"\n  hint: Did you mean "main"?',
    ],
    [
      'a full queue, without waiting',
      'echo "sbatch: error: Slurm temporarily unable to accept job, sleeping and retrying" >&2; exec sleep 600',
      'boundlab cluster submit: error: the queue is full\n  hint: Try again later, or with fewer --shards.',
    ],
    [
      'any other rejection',
      'printf "sbatch: error: %s\\n" QOSMaxSubmitJobPerUserLimit "Batch job submission failed: Job violates accounting/QOS policy" >&2; exit 1',
      'boundlab cluster submit: error: Slurm rejected the job: "QOSMaxSubmitJobPerUserLimit. Batch job submission failed: Job violates accounting/QOS policy"',
    ],
  ])('prints one error for %s', (_, sbatch, message) => {
    const folder = folderWith({ sbatch, sinfo: 'echo main; echo gpu', squeue: '' });
    const ended = shell(folder, 'boundlab cluster submit check gd/pl-linear --shards 1 --partition mian');
    expect(ended).toMatchObject({ status: 2, stdout: '', stderr: `${message}\n` });
  });

  it('reports a missing sbatch, and an option of another command', () => {
    const folder = folderWith({});
    const nowhere = { PATH: join(folder, 'bin') };
    const ended = shell(folder, `/bin/bash bin/boundlab cluster submit check gd/pl-linear --shards 1`, nowhere);
    expect(ended).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(
        /^boundlab cluster submit: error: the Slurm command sbatch is not on the path\n {2}hint: .*\n$/,
      ),
    });
    const other = shell(folder, 'boundlab cluster submit prove "gd/*" --level deep --shards 2');
    expect(other.stderr).toBe(
      'boundlab cluster submit prove: error: --level does not apply to this command\n  hint: The flags that apply are --claim-index.\n',
    );
  });
});

describe('shards', () => {
  const plans = fc.record({
    seed: fc.nat(5),
    seeds: fc.option(fc.integer({ min: 1, max: 9 }), { nil: undefined }),
    level: fc.constant('default'),
    theorems: fc.uniqueArray(fc.string(), { maxLength: 9 }),
  });

  it('contain each task exactly once, for any number of shards', async () => {
    await fc.assert(
      fc.property(plans, fc.integer({ min: 1, max: 30 }), (plan, count) => {
        const tasks = listTasks(plan);
        const shards = Array.from({ length: count }, (_, i) => selectShard(tasks, { index: i + 1, count }));
        expect(shards.flat()).toHaveLength(tasks.length);
        expect(new Set(shards.flat().map((task) => JSON.stringify(task))).size).toBe(tasks.length);
      }),
    );
  });

  it('are listed as ranges for sbatch', () => {
    expect(formatRanges([1, 2, 3, 7, 9, 10])).toBe('1-3,7,9-10');
  });

  it('pass their arguments through a shell unchanged', async () => {
    const words = (await fc.sample(fc.string({ unit: 'binary-ascii' }), { numRuns: 200 })).map((word) =>
      word.replaceAll('\0', ''),
    );
    const { stdout } = spawnSync('sh', ['-c', `printf '%s\\0' ${shellLine(words)}`], { encoding: 'utf8' });
    expect(stdout.split('\0').slice(0, -1)).toEqual(words);
  });
});
