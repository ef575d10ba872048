/** Definitions that readme.slow.ts and readme.release.ts share. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { emptyFolder, writeText } from '../cli/boundlab.ts';
import { ROOT, read } from './pages.ts';

export const PACKAGES = { boundlab: '.', vitest: 'node_modules/vitest', 'fast-check': 'node_modules/fast-check' };
export const TSX = fileURLToPath(new URL('node_modules/tsx/dist/cli.mjs', ROOT));
export const VITEST = fileURLToPath(new URL('node_modules/vitest/vitest.mjs', ROOT));

export const readme = read('README.md');

/** Saves a program of the README in an empty project with links to the packages, and runs it. */
export function runProgram(name: string, command: string, change = (code: string) => code) {
  const [, code] = /```\w+\n([\s\S]*?)```/.exec(readme.slice(readme.indexOf(`Save this as \`${name}\``)))!;
  expect(readme).toContain(`\`${name}\`, and run \`${command}\``);
  const cwd = emptyFolder();
  mkdirSync(join(cwd, 'node_modules'));
  for (const [link, path] of Object.entries(PACKAGES))
    symlinkSync(fileURLToPath(new URL(path, ROOT)), join(cwd, 'node_modules', link), 'junction');
  writeText(cwd, name, change(code));
  // Vitest would load the linked package through Vite, but leaves an installed one to Node.
  writeText(cwd, 'vitest.config.mjs', 'export default { test: { server: { deps: { external: [/dist/] } } } };');
  const env = { ...process.env, NO_COLOR: '1', npm_config_offline: 'true' };
  return {
    ...spawnSync(command.replace('npx vitest', `node "${VITEST}"`).replace('npx tsx', `node "${TSX}"`), {
      cwd,
      env,
      shell: true,
      encoding: 'utf8',
    }),
    cwd,
  };
}
