import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MAIN } from '../boundlab.js';
import { type LocalKubernetes, startKubernetes } from './localKubernetes.js';
import { told } from './messages.js';

const THEOREMS = 'gd/convex* gd/p*';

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

const boundlab = (line: string) => told(line, { cwd: folder, env: kubernetes.env });

describe('boundlab cluster submit --kubernetes, on a real control plane', () => {
  it('judges theorems in parts, goes on after one is killed, and joins them', async () => {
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
    while (kubernetes.ask('get', 'jobs', completed) !== 'True True') await setTimeout(2000);
    console.log(kubernetes.ask('get', 'jobs,pods'));
    const report = readFileSync(join(out, 'report.txt'), 'utf8');
    console.log(report.trimEnd().split('\n').at(-1));
    const whole = await boundlab(`check ${THEOREMS} --json --no-timings --quiet`);
    expect(readFileSync(join(out, 'results.jsonl'), 'utf8')).toBe(whole.stdout);
    expect(report).toMatch(/\d passed/);
    expect(kubernetes.ask('get', 'pods')).toMatch(/Error|Failed/);
  });

  it('says how far it is, and submits again what is missing', async () => {
    const line = `cluster submit check ${THEOREMS} --shards 4 --kubernetes --image boundlab --volume files`;
    const again = await boundlab(line);
    console.log(again.stdout);
    expect(again).toMatchObject({ status: 0, stdout: expect.stringMatching(/boundlab-check +Complete +4\/4/) });
    kubernetes.ask(...again.stdout.match(/kubectl (delete job .*)/)![1].split(' '));
    expect((await boundlab(line)).stdout).toContain('boundlab-check created');
  });

  it('hands on what Kubernetes refuses', async () => {
    const line = 'cluster submit prove gd/* --shards 2 --memory lots --kubernetes --image boundlab --volume files';
    const refused = await boundlab(line);
    expect(refused.status).toBe(2);
    expect(refused.stderr).toMatch(/^--kubernetes: error: kubectl rejected the jobs: .{1,300}\n/);
  });
});
