/** Tests the vitest matchers of the package. */

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import '../../src/vitest.js';
import { theorem } from '../../src/model/reader/theorem.js';
import { theorems } from '../../theorems/index.generated.js';
import { emptyFolder, writeText } from '../cli/boundlab.js';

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
  it('agree with `check`', async () => {
    await expect(exact).toHold();
    await expect('gd/convex-last-iterate-exact').toBeExact({ seed: 2 });
    await expect('gd/convex-last-iterate-exact').toBeTight(0.99);
    await expect('momentum/heavy-ball-counterexample').toBeViolated();
    await expect(tooSmall).toBeViolated();
    await expect(loose).not.toBeExact({ quick: true });
    await expect(tooSmall).not.toHold({ quick: true });
  });

  it('pass a true claim that declares no mutant', async () => {
    await expect(theorem({ parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' })).toHold({ quick: true });
  });

  it('fail with the explanation of the command line, and a command that reproduces it', async () => {
    const failure = expect(tooSmall).toHold({ file: './mine.ts', quick: true });
    await expect(failure).rejects.toThrow(
      /^expected mine to hold\n\nVIOLATED {2}mine\n {2}claim 0 {2}gap <= .*\n\n {2}Counterexample to claim 0 at k = .*\n {2}Reproduce: {2}boundlab check \.\/mine\.ts\n/s,
    );
  });

  it('name a theorem without a file by its claim, and suggest no command', async () => {
    const failure = expect(theorem({ parameters: { a: '[0, 2]' }, claim: 'a^2 <= a' })).toHold({ quick: true });
    await expect(failure).rejects.toThrow('expected a^2 <= a to hold');
    await expect(failure).rejects.not.toThrow('FILE.ts');
  });

  it('say where a bound that is not tight was closest to it', async () => {
    await expect(expect(loose).toBeTight(0.999, { quick: true })).rejects.toThrow(
      /largest measured\/bound 0\.\d+, on \S+$/,
    );
  });

  it('do not take an erratum for a theorem that holds', async () => {
    await expect(expect('momentum/heavy-ball-counterexample').toHold()).rejects.toThrow(
      /known false claim, refuted as expected/,
    );
  });

  it('name an id that the handbook does not have', async () => {
    await expect(expect('gd/convex').toHold()).rejects.toThrow(/has no theorem with the id "gd\/convex"/);
  });
});

it.each([
  { given: 5000, used: 600_000 },
  { given: 900_000, used: 900_000 },
])("turns the user's timeout of $given ms into $used ms", ({ given, used }) => {
  const pathOf = (file: string): string => fileURLToPath(new URL(`../../${file}`, import.meta.url));
  const folder = emptyFolder();
  const test = `import ${JSON.stringify(pathOf('dist/vitest.js'))};
    it('prints its timeout', ({ task }) => console.log('timeout', String(task.timeout)));`;
  writeText(folder, 'timeout.test.mjs', test);
  writeText(folder, 'vitest.config.mjs', 'export default { test: { server: { deps: { external: [/dist/] } } } };');
  const args = [
    pathOf('node_modules/vitest/vitest.mjs'),
    'run',
    '--globals',
    '--reporter=verbose',
    `--testTimeout=${given}`,
  ];
  expect(execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })).toContain(`timeout ${used}\n`);
});
