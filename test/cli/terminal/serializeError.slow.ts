/** Tests how uncaught errors from a user's code and from boundlab itself are reported. */

import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { emptyFolder, MAIN, start, writeTheorem } from '../boundlab.ts';

it('reports the line of an asynchronous error in a theorem file', async () => {
  const folder = emptyFolder();
  const path = writeTheorem(folder, 'late', [[/^/, "setTimeout(() => { throw new Error('too late'); });\n"]]);
  expect(await start(['show', path], folder).ended).toEqual({
    status: 2,
    stdout: expect.any(String),
    stderr: 'late.ts:1: error: the code threw Error: too late\n',
  });
});

/** Runs the CLI in a process that throws from code that belongs to no user file. */
function crash(debug: string): { status: number | null; stderr: string } {
  const late = "process.once('beforeExit', () => { throw new Error('late'); })";
  const args = ['--import', `data:text/javascript,${encodeURIComponent(late)}`, MAIN, '--version'];
  const env = { ...process.env, BOUNDLAB_DEBUG: debug };
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', env });
  return { status, stderr };
}

it('reports an internal error without a stack trace, with exit status 2', () => {
  expect(crash('')).toEqual({
    status: 2,
    stderr: [
      'boundlab: internal error: late',
      'This is a bug in boundlab. Please report it with your command and input files.',
      'Set BOUNDLAB_DEBUG=1 to print the stack trace for the report.\n',
    ].join('\n'),
  });
});

it('prints the stack trace of an internal error with BOUNDLAB_DEBUG=1', () => {
  expect(crash('1')).toEqual({ status: 2, stderr: expect.stringMatching(/\nError: late\n {4}at /) });
});

it('keeps the report of an uncaught library error short', () => {
  const script = `import { theorem } from '${new URL('../../../dist/index.js', import.meta.url)}'; theorem({ claim: 'gap <=' });`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(stderr).toContain('FormulaError');
  expect(stderr.length).toBeLessThan(4000);
});
