/** Runs a copy of .ci/run in which npm and npx are stubs. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { emptyFolder, writeText } from '../cli/boundlab.ts';
import { read } from '../docs/pages.ts';
import { IS_POSIX } from '../support/platform.ts';

/**
 * As a test run, it delivers REPORT, and fails unless that has no failed test. Otherwise it fails for the script
 * BROKEN.
 */
const STUB = `#!/bin/sh
echo "$*" >&2
case "$*" in
  *--outputFile.json=*) [ "$REPORT" ] && echo "$REPORT" | tee "$(echo "$*" | sed 's/.*=//')" | grep -c '"numFailedTests":0' ;;
  *) [ "$3" != "$BROKEN" ] ;;
esac
`;

function report(numPassedTests: number, numFailedTests: number, test = {}): string {
  const file = { name: 'test/a.test.ts', status: numFailedTests > 0 ? 'failed' : 'passed', assertionResults: [test] };
  return JSON.stringify({ numPassedTests, numFailedTests, testResults: [file] });
}

function runWithStubs(stage: string, REPORT: string, BROKEN = 'none', SHARD = '') {
  const folder = emptyFolder();
  for (const name of ['bin', '.ci', 'scripts/test']) mkdirSync(join(folder, name), { recursive: true });
  for (const name of ['.ci/run', 'scripts/test/summarize.ts']) writeText(folder, name, read(name));
  for (const name of ['bin/npm', 'bin/npx', '.ci/packages']) {
    writeText(folder, name, STUB);
    chmodSync(join(folder, name), 0o755);
  }
  const env = { PATH: `${join(folder, 'bin')}:${process.env.PATH}`, REPORT, BROKEN, SHARD };
  const { status, stdout, stderr } = spawnSync('bash', ['.ci/run', ...stage.split(' ').filter(Boolean)], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  return { status, stdout, stderr, summary: stdout.trimEnd().split('\n').at(-1) };
}

describe.runIf(IS_POSIX)('.ci/run', () => {
  it.each([
    ['everything passes', report(10, 0), 'none', '10 passed, 0 failed', 0],
    ['the test run does not finish', '', 'none', '0 passed, 1 failed', 1],
    ['the test run and another step fail', report(10, 3), 'types', '10 passed, 4 failed', 1],
    ['a step beside another one fails', report(10, 0), 'lint', '10 passed, 1 failed', 1],
  ])('counts each result once if %s', (_, results, broken, summary, status) => {
    expect(runWithStubs('fast', results, broken)).toMatchObject({ summary, status });
  });

  it('prints the commands that repeat a failure', () => {
    const { stdout } = runWithStubs('test', report(1, 1));
    expect(stdout).toContain('Repeat it: SEED=1 .ci/run test\n');
    expect(stdout).toContain('SEED=1 npm run test:all -- test/a.test.ts\n');
  });

  it('runs a step of the release suite alone, on a new seed', () => {
    expect(runWithStubs('release long', report(1, 1)).stdout).toMatch(/Repeat it: SEED=\d{8} \.ci\/run release long\n/);
  });

  it('prints the processor time of each file', () => {
    const { stderr } = runWithStubs('test', report(1, 0, { meta: { processorSeconds: 12.5 } }));
    expect(stderr).toMatch(/12\.5 s .* test\/a\.test\.ts\n/);
  });

  it('splits the gate into the shards of its slow step and all other steps', () => {
    const steps = (stage: string): string[] => runWithStubs(stage, report(1, 0)).stdout.match(/(?<=^== )\w+$/gm)!;
    expect([...steps('except-slow'), 'slow']).toEqual(steps(''));
    expect(runWithStubs('slow', report(1, 0), 'none', '2/3').stderr).toContain('--project slow* --shard 2/3');
  });

  it('names the skipped tests in its summary', () => {
    const { stdout } = runWithStubs('test', report(1, 0, { status: 'skipped', fullName: 'needs Lean' }));
    expect(stdout.split('== summary')[1]).toContain('-- skipped: test/a.test.ts: needs Lean\n');
  });

  it.each(['quick', 'long', 'release bits', 'release test lint'])('rejects the step "%s"', (step) => {
    expect(runWithStubs(step, '').status).toBe(2);
  });
});
