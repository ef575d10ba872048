/** Tests the project's own lint rules. Biome does not complain about a rule that matches nothing. */
import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { emptyFolder, writeText } from '../cli/boundlab.ts';
import { read } from '../docs/pages.ts';

const BIOME = fileURLToPath(new URL('../../node_modules/@biomejs/biome/bin/biome', import.meta.url));
const RULES: string[] = JSON.parse(read('biome.json')).plugins;

function lint(code: string) {
  const folder = emptyFolder();
  for (const rule of RULES) writeText(folder, basename(rule), read(rule));
  writeText(folder, 'biome.json', JSON.stringify({ plugins: RULES.map((rule) => basename(rule)) }));
  writeText(folder, 'code.ts', `export ${code};`);
  return spawnSync(process.execPath, [BIOME, 'lint', 'code.ts'], { cwd: folder, encoding: 'utf8' });
}

it.each([
  ['const [a, b] = [x, y]', 'Declare one variable'],
  ['const [a, b] = [x, y] as const', 'Declare one variable'],
  ['const [a, b] = [x, y].map(f)', 'Declare one variable'],
  ['const [a, b] = ([x, y] as const).map((z) => 2 * z)', 'Declare one variable'],
  ['const doubled = sizes.map((one) => 2 * one)', 'Name the parameter'],
])('rejects %s', (code, message) => {
  expect(lint(code)).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
});

it.each(['const [a, b] = pair', 'const [a, b] = pair.map(f)', 'const [first] = [...set]', 'const one = field.of(1)'])(
  'accepts %s',
  (code) => {
    expect(lint(code).status).toBe(0);
  },
);
