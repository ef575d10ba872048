import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { emptyFolder, MAIN, start, writeTheorem } from './boundlab.js';

it('names the line of a file that throws when nobody waits for it', async () => {
  const folder = emptyFolder();
  const path = writeTheorem(folder, 'late', [[/^/, "setTimeout(() => { throw new Error('too late'); });\n"]]);
  expect(await start(['show', path], folder).ended).toEqual({
    status: 2,
    stdout: expect.any(String),
    stderr: 'late.ts:1: expected code that runs, got Error: too late.\n',
  });
});

it('says how to report a fault of the program, with its stack and no line of the bundle', () => {
  const late = "process.once('beforeExit', () => { throw new Error('late'); })";
  const args = ['--import', `data:text/javascript,${encodeURIComponent(late)}`, MAIN, '--version'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status).toBe(2);
  expect(stderr).toMatch(/^boundlab: a fault of the program, .*report it.*\nError: late\n {4}at /);
});
