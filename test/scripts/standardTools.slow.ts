/** Tests that plain Vitest and stack traces follow the sources, although the program runs from `dist`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { IS_POSIX } from '../support/platform.js';
import { RepositoryCopy } from './repositoryCopy.js';

const SOURCE = 'src/cli/program.ts';
const TEST = `import { expect, it } from 'vitest';
import { boundlab } from './cli/boundlab.js';
it('has help', async () => expect((await boundlab(['--help'])).stdout).toContain('Print the version'));`;

describe.runIf(IS_POSIX)('the watch mode of Vitest', { timeout: 600_000 }, () => {
  const copy = new RepositoryCopy();

  it('builds the program, survives a syntax error, and notices a broken source', async () => {
    copy.write('test/watched.test.ts', TEST);
    const args = ['node_modules/vitest/vitest.mjs', '--watch', 'watched'];
    const vitest = spawn(process.execPath, args, { cwd: copy.folder, env: { ...process.env, NO_COLOR: '1' } });
    const closed = once(vitest, 'close');
    onTestFinished(async () => {
      vitest.kill();
      await closed;
    });
    let output = '';
    for (const stream of [vitest.stdout, vitest.stderr]) stream.on('data', (text) => (output += text));
    const expectRun = async (text: string): Promise<void> => {
      await expect.poll(() => output, { timeout: 180_000 }).toContain('for file changes');
      expect(output).toContain(text);
      output = '';
    };

    await expectRun('1 passed');
    const original = copy.read(SOURCE);
    copy.write(SOURCE, `${original}(`);
    await expectRun('The build failed');
    copy.write(SOURCE, original.replace('Print the version', 'Broken'));
    await expectRun("to contain 'Print the version'");
  });
});

it('names the source in a stack trace of the built library', () => {
  const input = "import { theorem } from 'boundlab'; theorem({ claim: '(' });";
  const { stderr } = spawnSync(process.execPath, ['--enable-source-maps', '--input-type=module'], { input });
  expect(String(stderr)).toMatch(/ at .*src.[\w/\\]+\.ts:\d+/);
});
