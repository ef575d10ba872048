/** Tests that a command replaces its own outputs, but no file that the user wrote or changed. */
import { mkdirSync, readdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { oneIn } from '../../support/tiers.ts';
import { boundlab, CHEAP_THEOREM, emptyFolder, writeText } from '../boundlab.ts';

const GD = 'gd/pl-linear';
const QUICK = '--quick --workers 1';

function project() {
  const folder = emptyFolder();
  writeText(folder, 'cheap.ts', CHEAP_THEOREM);
  return {
    folder,
    run: (command: string) => boundlab(command.split(' '), folder),
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

it.each(
  oneIn(4, [
    [`check cheap.ts ${QUICK} --out results`, 'results/cheap.json'],
    [`run ${GD} --plot index.html`, 'index.html'],
    [`run ${GD} --plot a.svg`, 'a.svg'],
    [`run ${GD} --plot a.png`, 'a.png'],
    [`prove ${GD} --lean Main.lean`, 'Main.lean'],
    ['worst-case gd/convex-last-iterate-exact --steps 1 --certify', 'gd--convex-last-iterate-exact.certificate.json'],
    ['report cheap.ts --workers 1', 'handbook.html'],
    ['report cheap.ts --workers 1 --site site', 'site/page.css'],
  ]),
)('%s can be repeated until %s is changed', async (command, file) => {
  const { folder, run, read } = project();
  expect(await run(command)).toMatchObject({ status: 0 });
  expect(await run(command)).toMatchObject({ status: 0 });
  for (const text of [read(file).replace('e', 'E'), 'Written by hand']) {
    writeText(folder, file, text);
    expect(await run(command)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('would overwrite'),
    });
    expect(read(file)).toBe(text);
  }
});

it('recomputes a truncated result', async () => {
  const { folder, run } = project();
  const command = `check cheap.ts ${QUICK} --out results`;
  await run(command);
  truncateSync(join(folder, 'results/cheap.json'), 100);
  expect(await run(command)).toMatchObject({ status: 0 });
});

it('reports a violation, but keeps a counterexample that was changed', async () => {
  const { folder, run, read } = project();
  const command = `check --where a>1 --claim a^2<=a ${QUICK}`;
  const file = 'my-bound.counterexample.json';
  await run(command);
  expect((await run(command)).stderr).not.toContain('not saved');
  const changed = read(file).replace('"seed": 1', '"seed": 2');
  writeText(folder, file, changed);
  expect(await run(command)).toMatchObject({ status: 1, stderr: expect.stringContaining('not saved') });
  expect(read(file)).toBe(changed);
});

it.each([
  ['report cheap.ts --site mine', 'data.json', '{}'],
  ['cluster submit check cheap.ts --shards 1 --dry-run --out mine', 'report.txt', 'Notes'],
  ['check cheap.ts --junit mine/a.xml', 'a.xml', '<?xml version="1.0"?>\n<testsuites><testsuite name="other"/>'],
  [`run ${GD} --plot mine/index.html`, 'index.html', '<!doctype html>\n<title>boundlab</title>\n'],
])("%s writes nothing next to the user's %s", async (command, file, text) => {
  const { folder, run } = project();
  const mine = join(folder, 'mine');
  mkdirSync(mine);
  writeText(mine, file, text);
  expect(await run(command)).toMatchObject({ status: 2, stderr: expect.stringContaining('did not write') });
  expect(readdirSync(mine)).toEqual([file]);
});
