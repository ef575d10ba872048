/** Tests that the summary of an unfinished run says so. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { IS_POSIX } from '../../support/platform.ts';
import { oneIn } from '../../support/tiers.ts';
import { boundlab, emptyFolder, start } from '../boundlab.ts';

it
  .runIf(IS_POSIX)
  .each(
    oneIn(3, [
      'survey gd momentum',
      'check gd/* --quick',
      'check gd/pl-linear --quick --seeds 1000',
      'check gd/pl-linear --evaluations 1000000',
      'prove gd/*',
      'report gd/*',
    ]),
  )('%s says INCOMPLETE after a signal', async (command) => {
  const folder = emptyFolder();
  const { process: child, ended } = start([...command.split(' '), '--workers', '1'], folder);
  // The first line of progress.
  child.stderr?.once('data', () => child.kill('SIGINT'));
  const { status, stdout } = await ended;
  expect(status).toBe(130);
  expect(stdout).toMatch(/INCOMPLETE: [\d,]+ tasks? left\.\n$/);
  expect(stdout).not.toMatch(/^PASS/m);
});

it('says INCOMPLETE in the summary and in the JUnit report if a shard is missing', async () => {
  const folder = emptyFolder();
  await boundlab('check gd/pl-linear gd/convex-last-iterate-exact --quick --shard 1/2 --out half'.split(' '), folder);
  const { stdout } = await boundlab(['cluster', 'merge', 'half', '--junit', 'half.xml'], folder);
  expect(stdout).toContain('INCOMPLETE: 1 task left.');
  expect(readFileSync(join(folder, 'half.xml'), 'utf8')).toContain('<error message="INCOMPLETE: 1 task left."');
});

it.runIf(IS_POSIX)('prints what a single check has tested when it is interrupted', async () => {
  const folder = emptyFolder();
  await boundlab(['new', 'theorem', 'mine', '--example', 'federated'], folder);
  const { process: child, ended } = start(['check', './mine.ts', '--workers', '2'], folder);
  child.stderr?.on('data', (text) => String(text).includes('long runs: no counterexample') && child.kill('SIGINT'));
  const { status, stdout } = await ended;
  expect(status).toBe(130);
  expect(stdout).toMatch(/^INCOMPLETE {2}mine\.ts.*\n {2}Read as:/);
  expect(stdout).toMatch(/random tests: passed, largest measured\/bound \d/);
  expect(stdout).not.toContain('HOLDS');
});
