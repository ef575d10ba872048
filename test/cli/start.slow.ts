/** Tests which parts of the program a command loads. */

import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { emptyFolder, MAIN, writeTheorem } from './boundlab.ts';

const LIST_MODULES = `import { createRequire } from 'node:module';
process.on('exit', () => console.error(Object.keys(createRequire(process.argv[1]).cache).join('\\n')));`;

function loadsHandbook(theorem: string, cwd: string): boolean {
  const args = [
    '--import',
    `data:text/javascript,${encodeURIComponent(LIST_MODULES)}`,
    MAIN,
    'check',
    theorem,
    '--quick',
  ];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect(status).toBe(0);
  return stderr.includes('theorems.cjs');
}

it("loads the handbook's theorems only to check one of them", { timeout: 120_000 }, () => {
  const folder = emptyFolder();
  expect(loadsHandbook(writeTheorem(folder, 'mine'), folder)).toBe(false);
  expect(loadsHandbook('gd/pl-linear', folder)).toBe(true);
});
