/** Tests that no option of any command destroys a source file. */
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { OPTIONS, type OptionName } from '../../../src/cli/arguments/options.ts';
import { COMMANDS } from '../../../src/cli/commandTable.ts';
import { IS_POSIX } from '../../support/platform.ts';
import { boundlab, emptyFolder, writeText } from '../boundlab.ts';

const GD = 'gd/convex-last-iterate-exact';
const SOURCE = JSON.stringify({ assumes: ['convex'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2' });
const INPUT_OPTIONS: readonly OptionName[] = ['dataFile'];

/** A new option that takes a file is tested as an output, unless it is listed above. */
const outputs = COMMANDS.flatMap(({ usage, options }) =>
  options
    .filter((name) => !INPUT_OPTIONS.includes(name))
    .map((name) => OPTIONS[name]())
    .filter(({ flags }) => /[<[]file[>\]]/.test(flags))
    .map(({ long }) => [usage.replace(/ [<[].*/, ''), String(long)]),
);

async function expectRefusal(args: readonly string[], folder: string, file: string, reason: string): Promise<void> {
  const before = readdirSync(folder);
  const ended = await boundlab(args, folder);
  expect(ended).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(reason) });
  expect(readFileSync(join(folder, file), 'utf8')).toBe(SOURCE);
  expect(readdirSync(folder)).toEqual(before);
}

describe.each(outputs)('%s %s', (command, flag) => {
  it.each(['a.ts', 'a.json', 'notes', 'a.html', 'a.svg', 'a.xml', 'a.png', 'a.lean', 'a.parquet'])(
    'refuses to replace %s, which the user wrote',
    async (name) => {
      const folder = emptyFolder();
      const file = writeText(folder, name, SOURCE);
      await expectRefusal([...command.split(' '), flag, file, GD], folder, file, 'did not write');
    },
  );

  it('refuses to replace an argument, under any path', async () => {
    const folder = emptyFolder();
    const file = writeText(folder, 'a.json', SOURCE);
    const args = [...command.split(' '), file, flag, join(folder, file)];
    await expectRefusal(args, folder, file, 'would overwrite an input');
  });
});

it('refuses to replace the input of another option', async () => {
  const folder = emptyFolder();
  const file = writeText(folder, 'data.parquet', SOURCE);
  await expectRefusal(['run', GD, '--data', file, '--parquet', file], folder, file, 'would overwrite an input');
});

it.runIf(IS_POSIX)('takes the format of a symbolic link from its target', async () => {
  const folder = emptyFolder();
  const file = writeText(folder, 'a.ts', SOURCE);
  symlinkSync(file, join(folder, 'report.xml'));
  await expectRefusal(['check', GD, '--junit', 'report.xml'], folder, file, 'did not write');
});

it.each([
  `worst-case ${GD} --steps 1 --certify`,
  `worst-case ${GD} --steps 1 --export`,
  `prove ${GD} --certify`,
  `run ${GD} --tight --parquet`,
  'check --where a>1 --claim a^2>=a --quick --workers 1 --junit',
])('replaces its own output, whatever the name: %s', async (command) => {
  const folder = emptyFolder();
  const args = [...command.split(' '), 'output'];
  expect((await boundlab(args, folder)).status).toBe(0);
  expect((await boundlab(args, folder)).status).toBe(0);
});
