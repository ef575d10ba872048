/** Tests `cluster submit` against a real Slurm. Run it with `npm run test:external -- slurm`. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type LocalSlurm, startSlurm } from './localSlurm.ts';
import { runLogged, withoutStoredMark } from './messages.ts';

/** The theorems of the test with killed shards. `SLURM_CHECKS='*'` selects the entire handbook. */
const CHECKED = (process.env.SLURM_CHECKS ?? 'gd/* momentum/*').split(' ');
/** `SLURM_ROWS=` selects the entire survey. */
const SURVEY = `survey ${process.env.SLURM_ROWS ?? 'newton bfgs'}`.trim();
const CHEAP = 'model-compression/stochastic-rounding';
const EXPERIMENTS = 'momentum/nesterov-convex gd/convex-last-iterate-exact gd/pl-linear';

let slurm: LocalSlurm;
const folder = mkdtempSync(join(tmpdir(), 'boundlab cluster '));
beforeAll(async () => {
  slurm = await startSlurm({ cpus: 8, jobs: 150 });
});
afterAll(async () => {
  await slurm?.stop();
  rmSync(folder, { recursive: true, force: true });
});

const boundlab = (line: string) => runLogged(line, { cwd: folder, env: slurm.env });
const runSlurm = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { env: slurm.env, encoding: 'utf8' });
const mergedResults = (out: string): string => readFileSync(join(folder, out, 'results.jsonl'), 'utf8');
const lastLines = (text: string): string => text.trimEnd().split('\n').slice(-2).join('\n');

describe('boundlab cluster submit, on a real Slurm', () => {
  // Jobs that have ended still fill the queue until Slurm purges them, which it does once a minute.
  beforeEach(async () => {
    while (runSlurm('squeue', '--noheader', '--states=all') !== '') await setTimeout(1000);
  }, 180_000);

  it('reports an unknown partition and a full queue', async () => {
    expect(await boundlab(`cluster submit check ${CHEAP} --shards 2 --partition mian --out none`)).toMatchObject({
      status: 2,
      stderr: '--partition: error: the cluster has no partition "mian"\n  hint: Did you mean "main"?\n',
    });
    const blockingJob = runSlurm('sbatch', '--parsable', '--hold', '--array=1-140', '--wrap=true').trim();
    const rejected = await boundlab(`cluster submit check ${CHEAP} --seeds 20 --shards 20 --out none-2`);
    runSlurm('scancel', blockingJob);
    expect(rejected).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^boundlab cluster submit: error: .*\n {2}hint: .*--shards\.\n$/),
    });
    expect(runSlurm('squeue', '--noheader')).toBe('');
  });

  it('writes identical results for 1, 10 and 100 shards', async () => {
    for (const shards of [1, 10, 100]) {
      const ended = await boundlab(
        `cluster submit check ${CHEAP} --seeds 100 --shards ${shards} --out parts-${shards} --wait`,
      );
      expect(ended).toMatchObject({
        status: 0,
        stdout: expect.stringMatching(/100 seeds starting at 1, 100 verdicts: 0 /),
      });
      console.log(lastLines(ended.stdout));
    }
    expect(mergedResults('parts-1').split('\n')).toHaveLength(101);
    expect(mergedResults('parts-10')).toBe(mergedResults('parts-1'));
    expect(mergedResults('parts-100')).toBe(mergedResults('parts-1'));
  });

  it('resubmits only the shards that were killed', async () => {
    const line = `cluster submit check ${CHECKED.join(' ')} --shards 20 --out handbook`;
    expect((await boundlab(line)).status).toBe(0);
    const results = (): number => readdirSync(join(folder, 'handbook')).filter((name) => name.endsWith('.json')).length;
    while (results() < 8) await setTimeout(500);
    const running = runSlurm('squeue', '--noheader', '--array', '--states=RUNNING', '--format=%i').trim().split('\n');
    runSlurm('scancel', '--signal=KILL', '--full', ...running.slice(0, 3));
    console.log(`killed ${running.slice(0, 3).join(', ')} with ${results()} results there`);
    const first = await boundlab(`${line} --wait`);
    console.log(first.stderr.trimEnd().split('\n').at(-1));
    const again = await boundlab(`${line} --wait`);
    console.log(lastLines(again.stdout));
    expect(first).toMatchObject({ status: 2, stderr: expect.stringMatching(/Missing: .*Finish their shards first/) });
    expect(again.stderr).toMatch(/^\d+ of \d+ results remain; submitted [123] of 20 shards as job /);
    expect(again).toMatchObject({ status: 0, stdout: expect.stringMatching(/\d passed/) });
  });

  it('runs experiments in shards, with the same results as a local run', async () => {
    const ended = await boundlab(`cluster submit reproduce ${EXPERIMENTS} --shards 3 --out experiments --wait`);
    const local = await boundlab(`reproduce ${EXPERIMENTS} --json --quiet`);
    expect(ended).toMatchObject({ status: 0, stdout: expect.stringMatching(/same rate/i) });
    expect(mergedResults('experiments')).toBe(local.stdout);
  });

  it('runs rows of the survey in shards, with the same results as a local run', async () => {
    const ended = await boundlab(`cluster submit ${SURVEY} --shards 3 --out survey --wait`);
    const local = await boundlab(`${SURVEY} --json --quiet`);
    console.log(lastLines(ended.stdout));
    expect(ended).toMatchObject({ status: 0, stdout: expect.stringMatching(/Newton.*BFGS/s) });
    expect(withoutStoredMark(mergedResults('survey'))).toBe(local.stdout);
  });

  it('runs the proof search and the adversarial search in shards', async () => {
    const proofs = await boundlab('cluster submit prove gd/convex* --shards 4 --out proofs --wait');
    console.log(lastLines(proofs.stdout));
    expect(proofs.stdout).toMatch(/\d+ claims: [1-9]\d* proved/);
    const search = await boundlab(
      'cluster submit check gd/pl-linear --evaluations 2000 --shards 4 --out search --wait',
    );
    expect(search).toMatchObject({ status: 0, stdout: expect.stringMatching(/2,000 evaluations \(seed 1\)/) });
  });
});
