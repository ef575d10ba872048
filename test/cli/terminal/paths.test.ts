/** Tests the paths that differ between systems. */
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { expandFilePattern, pathBelow, withSlashes } from '../../../src/cli/terminal/paths.ts';
import { userCodeLocation } from '../../../src/cli/terminal/serializeError.ts';
import { IS_POSIX } from '../../support/platform.ts';
import { boundlab, CHEAP_THEOREM, emptyFolder, jsonLines, writeText } from '../boundlab.ts';

it.each(['a.ts', 'größe (1)/a.ts', 'work at home/a.ts'])('finds %s in a stack trace', (name) => {
  for (const place of [resolve(name), pathToFileURL(name).href])
    for (const frame of [`at ${place}:3:7`, `at async ${place}:3:7`, `at build (${place}:3:7)`])
      expect(userCodeLocation(`Error\n    at run (node:internal/a:1:1)\n    ${frame}`)).toBe(`${name}:3`);
});

it.each([
  ['*.ts', ['a.ts', 'b.ts']],
  ['*.{ts,js}', ['a.ts', 'b.ts']],
  ['draft (2)/*.ts', ['draft (2)/e.ts']],
  ['* (2)/e.ts', ['draft (2)/e.ts']],
  ['**/*.ts', ['a.ts', 'b.ts', 'draft (2)/e.ts']],
])('expands the pattern %s', async (pattern, names) => {
  const folder = emptyFolder();
  mkdirSync(join(folder, 'draft (2)'));
  for (const name of ['b.ts', 'a.ts', '.c.ts', 'd.md', 'draft (2)/e.ts']) writeText(folder, name, '');
  expect(await expandFilePattern(join(folder, pattern))).toEqual(names.map((name) => withSlashes(join(folder, name))));
});

it.each(['src/*', 'f(x) - f*', 'missing/*.ts'])('does not expand %s', async (argument) => {
  expect(await expandFilePattern(argument)).toEqual([argument]);
});

it('expands a pattern only where a command expects files', async () => {
  const folder = emptyFolder();
  for (const name of ['a.ts', 'b.ts']) writeText(folder, name, CHEAP_THEOREM);
  const checked = await boundlab(['check', './*.ts', '--quick', '--json', '--workers', '1'], folder);
  expect(jsonLines(checked)).toMatchObject([{ id: 'a' }, { id: 'b' }]);
  expect((await boundlab(['check', './a.ts', '--level', '*.ts'], folder)).stderr).toContain('*.ts');
  expect((await boundlab(['survey', '*.ts'], folder)).stderr).toContain('*.ts');
});

it('tells the files below a folder from the others', () => {
  expect(pathBelow('a', join('a', 'b', 'c.ts'))).toBe('b/c.ts');
  expect(pathBelow('a', 'c.ts')).toBeUndefined();
  if (!IS_POSIX) expect(pathBelow('C:\\a', 'D:\\a\\c.ts')).toBeUndefined();
});
