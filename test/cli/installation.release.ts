/** Tests a copy of the built program whose dependencies are symbolic links, as with pnpm. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT, read } from '../docs/pages.ts';
import { IS_POSIX } from '../support/platform.ts';
import { boundlab, emptyFolder } from './boundlab.ts';

function install(): { main: string; index: string } {
  const folder = emptyFolder();
  for (const name of ['dist', 'package.json']) cpSync(new URL(name, ROOT), join(folder, name), { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  for (const name of Object.keys(JSON.parse(read('package.json')).dependencies))
    symlinkSync(new URL(`node_modules/${name}`, ROOT), join(folder, 'node_modules', name));
  return { main: join(folder, 'dist/cli/main.js'), index: join(folder, 'dist/handbook.json') };
}

it.runIf(IS_POSIX)('writes the index of the handbook if it is missing', async () => {
  const { stdout } = await boundlab(['list', '--counts']);
  const { main, index } = install();
  rmSync(index);
  expect(execFileSync(process.execPath, [main, 'list', '--counts'], { encoding: 'utf8' })).toBe(stdout);
  expect(readFileSync(index, 'utf8')).toBe(read('dist/handbook.json'));
});
