/** Tests `cluster submit --kubernetes` against a real control plane. Run it with `npm run test:external -- kubernetes`. */

import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MAIN } from '../boundlab.js';
import { type LocalKubernetes, startKubernetes } from './localKubernetes.js';
import { runLogged, withoutStoredMark } from './messages.js';

const THEOREMS = 'gd/convex* gd/p*';
const DEMOS = 'momentum/nesterov-convex gd/convex-last-iterate-exact';

let kubernetes: LocalKubernetes;
const folder = mkdtempSync(join(tmpdir(), 'boundlab cluster '));
beforeAll(async () => {
  const programs = join(folder, 'bin');
  mkdirSync(programs);
  writeFileSync(join(programs, 'boundlab'), `#!/bin/sh\nexec '${process.execPath}' '${MAIN}' "$@"\n`);
  chmodSync(join(programs, 'boundlab'), 0o755);
  kubernetes = await startKubernetes({ volume: folder, path: `${programs}:${process.env.PATH}` });
});
afterAll(async () => {
  await kubernetes?.stop();
  rmSync(folder, { recursive: true, force: true });
});

const boundlab = (line: string) => runLogged(line, { cwd: folder, env: kubernetes.env });

describe('boundlab cluster submit --kubernetes, on a real control plane', () => {
  it('checks theorems in shards, restarts a killed pod, and merges the results', async () => {
    const line = `cluster submit check ${THEOREMS} --shards 4 --kubernetes --image boundlab --volume files`;
    expect(await boundlab(line)).toMatchObject({
      status: 0,
      stdout: 'job.batch/boundlab-check created\njob.batch/boundlab-check-merge created\n',
    });
    const out = join(folder, 'boundlab-check');
    const results = (): string[] => readdirSync(out).filter((name) => name.endsWith('.json'));
    while (!kubernetes.running.size || results().length < 1) await setTimeout(500);
    const [name, killed] = [...kubernetes.running].find(([pod]) => !pod.includes('merge'))!;
    process.kill(-killed.pid!, 'SIGKILL');
    console.log(`killed ${name} with ${results().length} results there`);
    const completed = "--output=jsonpath={.items[*].status.conditions[?(@.type=='Complete')].status}";
    while (kubernetes.kubectl('get', 'jobs', completed) !== 'True True') await setTimeout(2000);
    console.log(kubernetes.kubectl('get', 'jobs,pods'));
    const report = readFileSync(join(out, 'report.txt'), 'utf8');
    console.log(report.trimEnd().split('\n').at(-1));
    const local = await boundlab(`check ${THEOREMS} --json --no-timings --quiet`);
    expect(readFileSync(join(out, 'results.jsonl'), 'utf8')).toBe(local.stdout);
    expect(report).toMatch(/\d passed/);
    expect(kubernetes.kubectl('get', 'pods')).toMatch(/Error|Failed/);
  });

  it('prints the status of existing jobs, and resubmits them after they are deleted', async () => {
    const line = `cluster submit check ${THEOREMS} --shards 4 --kubernetes --image boundlab --volume files`;
    const again = await boundlab(line);
    console.log(again.stdout);
    expect(again).toMatchObject({ status: 0, stdout: expect.stringMatching(/boundlab-check +Complete +4\/4/) });
    kubernetes.kubectl(...again.stdout.match(/kubectl (delete job .*)/)![1].split(' '));
    expect((await boundlab(line)).stdout).toContain('boundlab-check created');
  });

  it.each([
    ['reproduce', DEMOS],
    ['survey', 'newton bfgs'],
  ])('runs %s in shards, with the same results as a local run', async (command, selection) => {
    const line = `cluster submit ${command} ${selection} --shards 2 --kubernetes --image boundlab --volume files`;
    expect(await boundlab(line)).toMatchObject({ status: 0 });
    const succeeded = ['get', 'job', `boundlab-${command}-merge`, '--output=jsonpath={.status.succeeded}'];
    while (kubernetes.kubectl(...succeeded) !== '1') await setTimeout(2000);
    const local = await boundlab(`${command} ${selection} --json --quiet`);
    expect(local.status).toBe(0);
    const merged = readFileSync(join(folder, `boundlab-${command}`, 'results.jsonl'), 'utf8');
    expect(withoutStoredMark(merged)).toBe(local.stdout);
  });

  it('reports the reason why Kubernetes rejects a job', async () => {
    const line = 'cluster submit prove gd/* --shards 2 --memory lots --kubernetes --image boundlab --volume files';
    const rejected = await boundlab(line);
    expect(rejected.status).toBe(2);
    expect(rejected.stderr).toMatch(/^--kubernetes: error: kubectl rejected the jobs: .{1,300}\n/);
  });
});
