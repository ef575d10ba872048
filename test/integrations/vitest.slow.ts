/** Tests the vitest matchers of the package. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { oneIn } from '../support/tiers.ts';
import '../../src/vitest.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { theorems } from '../../theorems/index.ts';
import { emptyFolder, writeText } from '../cli/boundlab.ts';

const exact = theorems['gd/convex-last-iterate-exact'];
/** Returns a user-defined copy of the theorem with another right side. */
const claiming = (right: string) => ({
  ...exact,
  title: 'Mine',
  claims: [{ ...exact.claims[0], right: exact.parse(right) }, ...exact.claims.slice(1)],
});
const tooSmall = claiming('L*D^2 / (4*k*h + 2.1)');
const loose = claiming('L*D^2 / (4*k*h + 1)');

describe('the matchers', () => {
  it('agree with `check`', () => {
    expect(exact).toHold();
    expect('gd/convex-last-iterate-exact').toBeExact({ seed: 2 });
    expect('gd/convex-last-iterate-exact').toBeTight(0.99);
    expect('momentum/heavy-ball-counterexample').toBeViolated();
    expect(tooSmall).toBeViolated();
    expect(loose).not.toBeExact({ quick: true });
    expect(tooSmall).not.toHold({ quick: true });
  });

  it('pass a true claim that declares no mutant', () => {
    expect(theorem({ parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' })).toHold({ quick: true });
  });

  it('fail with the explanation of the command line, and a command that reproduces it', () => {
    const failure = () => expect(tooSmall).toHold({ file: './mine.ts', quick: true });
    expect(failure).toThrow(
      /^expected mine to hold\n\nVIOLATED {2}mine\n {2}claim 0 {2}gap <= .*\n\n {2}Counterexample to claim 0 at k = .*\n {2}Reproduce: {2}boundlab check \.\/mine\.ts\n/s,
    );
  });

  it('name a theorem without a file by its claim, and suggest no command', () => {
    const failure = () => expect(theorem({ parameters: { a: '[0, 2]' }, claim: 'a^2 <= a' })).toHold({ quick: true });
    expect(failure).toThrow('expected a^2 <= a to hold');
    expect(failure).not.toThrow('FILE.ts');
  });

  it('say where a bound that is not tight was closest to it', () => {
    expect(() => expect(loose).toBeTight(0.999, { quick: true })).toThrow(/largest measured\/bound 0\.\d+, on \S+$/);
  });

  it('do not take an erratum for a theorem that holds', () => {
    expect(() => expect('momentum/heavy-ball-counterexample').toHold()).toThrow(
      /known false claim, refuted as expected/,
    );
  });

  it('name an id that the handbook does not have', () => {
    expect(() => expect('gd/convex').toHold()).toThrow(/has no theorem with the id "gd\/convex"/);
  });
});

/** Runs test files with the built package in one worker, and returns the results by title. */
function runVitest(files: Readonly<Record<string, string>>, ...flags: string[]) {
  const pathOf = (file: string): string => fileURLToPath(new URL(`../../${file}`, import.meta.url));
  const folder = emptyFolder();
  for (const [name, text] of Object.entries(files))
    writeText(
      folder,
      name,
      text.replace(/'(dist\/.*?)'/g, (_, file) => JSON.stringify(pathOf(file))),
    );
  writeText(folder, 'vitest.config.mjs', 'export default { test: { server: { deps: { external: [/dist/] } } } };');
  const args = [
    pathOf('node_modules/vitest/vitest.mjs'),
    'run',
    '--globals',
    '--reporter=json',
    '--outputFile=results.json',
    '--maxWorkers=1',
    ...flags,
  ];
  spawnSync(process.execPath, args, { cwd: folder });
  const { testResults } = JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'));
  return testResults.flatMap(({ assertionResults }: { assertionResults: object[] }) => assertionResults);
}

it.each(
  oneIn(3, [
    { entry: 'vitest', given: 5000, used: 600_000 },
    { entry: 'vitest', given: 20_000, used: 20_000 },
    { entry: 'fast-check', given: 5000, used: 600_000 },
  ]),
)('boundlab/$entry turns a timeout of $given ms into $used ms, in each file of a worker', ({ entry, given, used }) => {
  const test = `import 'dist/${entry}.js'; it('has its timeout', ({ task }) => expect(task.timeout).toBe(${used}));`;
  const results = runVitest({ 'a.test.mjs': test, 'b.test.mjs': test }, `--testTimeout=${given}`, '--no-isolate');
  expect(results).toMatchObject([{ status: 'passed' }, { status: 'passed' }]);
});

it('fails its own test, with or without await', () => {
  const test = `import 'dist/vitest.js';
    import { theorem } from 'dist/index.js';
    const wrong = theorem({ parameters: { a: '[0, 2]' }, claim: 'a^2 <= a' });
    it('without', () => { expect(wrong).toHold(); });
    it('with', async () => { await expect(wrong).toHold(); });
    it('negated', async () => { await expect(wrong).not.toHold(); });`;
  expect(runVitest({ 'a.test.mjs': test })).toMatchObject([
    { status: 'failed' },
    { status: 'failed' },
    { status: 'passed' },
  ]);
});
