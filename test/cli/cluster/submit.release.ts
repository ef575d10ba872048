/** The costly cases of submit.slow.ts. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CHEAP_THEOREM } from '../boundlab.ts';
import { folderWith, shell } from './submitFixtures.ts';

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
