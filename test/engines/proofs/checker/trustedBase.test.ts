/**
 * Compares the trusted base that docs/reference/proofs.md lists with the files of the checker and with their length.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, it } from 'vitest';

const [, section] = readFileSync('docs/reference/proofs.md', 'utf8').split(/^## The (?:trusted base|search)$/m);
const [trusted, untrusted] = section.split('These files have about ');

/** Lists the files in the first column of a table. A name without a folder is in that of the first file of its row. */
const filesIn = (table: string): string[] =>
  [...table.matchAll(/^\| (`\S+\/\S+\.ts`[^|]*)\|/gm)].flatMap(([, cell]) => {
    const paths = cell.match(/[\w/.]+\.ts/g)!;
    return paths.map((path) => `${dirname(paths[0])}/${basename(path)}`);
  });

const checker = readdirSync('src/engines/proofs/checker').map((name) => `src/engines/proofs/checker/${name}`);

it('lists every file of the checker', () => {
  expect(filesIn(trusted)).toEqual(expect.arrayContaining(checker));
});

it('names every other file whose code the checker imports', () => {
  const imports = checker.flatMap((path) => [
    ...readFileSync(path, 'utf8').matchAll(/^import (?!type )[^;]*'\.\.\/\.\.\/\.\.\/(.*)\.ts';$/gm),
  ]);
  expect(imports).not.toEqual([]);
  expect(filesIn(section)).toEqual(expect.arrayContaining([...new Set(imports.map(([, path]) => `src/${path}.ts`))]));
});

it('states the number of lines to within 100', () => {
  const lines = filesIn(trusted).reduce((sum, path) => sum + readFileSync(path, 'utf8').split('\n').length - 1, 0);
  const stated = Number.parseInt(untrusted.replace(',', ''), 10);
  expect(Math.abs(lines - stated), `the files have ${lines} lines`).toBeLessThanOrEqual(100);
});
