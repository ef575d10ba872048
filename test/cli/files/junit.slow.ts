/** The JUnit report has a failure or an error exactly if the exit status is not 0. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withJUnitReport } from '../../../src/cli/files/junit.ts';
import { boundlab, emptyFolder } from '../boundlab.ts';

async function checkWithReport(args: string[]) {
  const folder = emptyFolder();
  const ended = await boundlab(['check', ...args, '--quick', '--workers', '1', '--junit', 'report.xml'], folder);
  return { ...ended, xml: readFileSync(join(folder, 'report.xml'), 'utf8') };
}

it.each([
  [
    'an inconclusive verdict',
    ['--where', '0 < a < 1', '--claim', 'a <= 1 when a > 2'],
    3,
    '<failure message="INCONCLUSIVE',
  ],
  ['a missing file', ['./missing.ts'], 2, '<error message='],
])('reports %s', async (_, args, status, element) => {
  expect(await checkWithReport(args)).toMatchObject({ status, xml: expect.stringContaining(element) });
});

it('reports an exit status that no test case explains', async () => {
  const path = join(emptyFolder(), 'report.xml');
  await withJUnitReport(path, () => Promise.resolve(3));
  expect(readFileSync(path, 'utf8')).toContain('<failure message="exit status 3');
});

it('passes with discarded comparisons, and prints their number', async () => {
  const claim = 'P[z > 2] <= (10^-9 if a < 1/2 else 0.5)';
  const { status, stdout, xml } = await checkWithReport(['--where', 'z ~ uniform', '0 <= a <= 1', '--claim', claim]);
  expect(status).toBe(0);
  expect(stdout).toMatch(/\d of \d sampled comparisons discarded as undecided/);
  expect(xml).toMatch(/failures="0" errors="0".*<system-out>\d of \d sampled comparisons discarded/s);
});

it('checks two files of one name, names each in the report, and replays the counterexample', async () => {
  const folder = emptyFolder();
  for (const [name, claim] of Object.entries({ gd: 'a <= 1', sgd: 'a <= 1/2' })) {
    mkdirSync(join(folder, name));
    const code = `import { theorem } from 'boundlab'; export default theorem({ where: ['0 < a < 1'], claim: '${claim}' });`;
    writeFileSync(join(folder, name, 'rate.ts'), code);
  }
  const args = ['gd/rate.ts', 'sgd/rate.ts#rate', '--quick', '--workers', '1', '--junit', 'report.xml'];
  expect((await boundlab(['check', ...args], folder)).status).toBe(1);
  const xml = readFileSync(join(folder, 'report.xml'), 'utf8');
  expect(xml).toMatch(/failures="1".* name="rate" file="gd\/rate.ts".* file="sgd\/rate.ts"[^>]*><failure/s);
  const replayed = await boundlab(['replay', 'rate@sgd-rate.counterexample.json'], folder);
  expect(replayed).toMatchObject({ status: 1, stdout: expect.stringContaining('sgd/rate.ts') });
});
