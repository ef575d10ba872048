/** Tests `cluster submit` with fake scheduler commands, and the division of tasks into shards. */

import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listTasks, selectShard } from '../../../src/api/tasks.ts';
import { formatRanges } from '../../../src/cli/cluster/slurm.ts';
import { shellLine } from '../../../src/common/shell.ts';
import { inReleaseSuite } from '../../support/tiers.ts';
import { CHEAP_THEOREM, type Ended, emptyFolder, MAIN } from '../boundlab.ts';

/** Creates a folder with fake commands, which `shell` puts first on the PATH. */
function folderWith(commands: Readonly<Record<string, string>>): string {
  const folder = emptyFolder();
  mkdirSync(join(folder, 'bin'));
  for (const [name, text] of Object.entries({ boundlab: `exec '${process.execPath}' '${MAIN}' "$@"`, ...commands })) {
    writeFileSync(join(folder, 'bin', name), `#!/bin/bash\n${text}\n`);
    chmodSync(join(folder, 'bin', name), 0o755);
  }
  return folder;
}

function shell(folder: string, line: string, env: NodeJS.ProcessEnv = {}): Ended {
  const path = `${join(folder, 'bin')}:${process.env.PATH}`;
  return spawnSync('/bin/sh', ['-c', line], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, PATH: path, ...env },
  });
}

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

inReleaseSuite(() => {
  /**
   * A fake sbatch that runs the script, or each task of its array, immediately. `npm run test:external -- slurm` uses a
   * real Slurm.
   */
  const SBATCH = `
script=$(cat)
option() { sed -n "s/^#SBATCH --$1=//p" <<< "$script"; }
cd "$(option chdir)" || exit 1
tasks=$(option array | tr , '\\n' | awk -F- '{ for (i = $1; i <= $NF; i++) print i }')
out=$(option output)
for i in \${tasks:-all}; do SLURM_ARRAY_TASK_ID=$i bash -c "$script" > "\${out/\\%a/$i}" 2>&1; done
echo 7`;

  const THEOREMS =
    'model-compression/stochastic-rounding distributed/byzantine-mean-not-robust adaptive/shampoo-one-step-is-muon';

  describe('boundlab cluster submit', () => {
    it('writes the same results as a local check, and resubmits only missing shards', {
      timeout: 300_000,
    }, () => {
      const folder = folderWith({ sbatch: SBATCH, squeue: '' });
      const mergedResults = (): string => readFileSync(join(folder, 'boundlab-check', 'results.jsonl'), 'utf8');
      const local = shell(folder, `boundlab check ${THEOREMS} --json --no-timings --quiet`);
      expect(local.status).toBe(0);
      const line = `boundlab cluster submit check ${THEOREMS} --shards 100`;
      const first = shell(folder, line);
      expect(first).toMatchObject({
        status: 0,
        stderr: expect.stringMatching(/^3 of 3 results remain; submitted 3 of 3 shards as job 7/),
      });
      expect(mergedResults()).toBe(local.stdout);
      rmSync(join(folder, 'boundlab-check', 'model-compression--stochastic-rounding.json'));
      const again = shell(folder, `${line} --wait`);
      expect(again.stderr).toMatch(/^1 of 3 results remain; submitted 1 of 3 shards/);
      expect(again).toMatchObject({ status: 0, stdout: expect.stringContaining('3 passed (seed 1, ') });
      expect(mergedResults()).toBe(local.stdout);
    });

    it('merges results with unknown inputs, but does not report them a second time', () => {
      const folder = folderWith({ sbatch: SBATCH, squeue: '' });
      writeFileSync(join(folder, 'mine.ts'), `export const c = process.env.C;\n${CHEAP_THEOREM}`);
      const line = 'boundlab cluster submit check mine.ts --shards 1 --wait';
      expect(shell(folder, line)).toMatchObject({ status: 0 });
      expect(shell(folder, line)).toMatchObject({ status: 2, stderr: expect.stringContaining('may be out of date') });
    });
  });
});
