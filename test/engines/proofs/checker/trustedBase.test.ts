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

/** The files that the checker shares with the rest of boundlab. A change to one of them can make a proof wrong. */
const SHARED = [
  // Equality and substitution of formulas, the values of numerals, and the offsets of indices.
  ...['build', 'traverse', 'formula', 'symbols'].map((name) => `language/ir/${name}`),
  // Which values are random, and in which iteration they are known.
  ...['randomness', 'time'].map((name) => `language/ir/${name}`),
  // The recognition of implicit steps, line searches, inexact gradients, limits and signs.
  ...['rewrites', 'inequalities', 'signs'].map((name) => `language/ir/${name}`),
  'language/check/condition', // The free variables of an assumption.
  'language/check/integers', // Which operations keep integers.
  'language/syntax/parser', // The formulas of a proof.
  'language/print/text', // Only the formulas in messages.
  'model/library/assumptions', // The definitions of the assumptions, from the folder of that name.
  'model/problems/assumption', // The ranges of constants, and assumptions that are written as conditions.
  'model/library/measures/regret', // Which measure is the regret.
  'common/arrays',
  'common/errors',
].map((name) => `src/${name}.ts`);

it('knows every file whose code the checker imports', () => {
  const imports = checker.flatMap((path) => [
    ...readFileSync(path, 'utf8').matchAll(/^import (?!type )[^;]*'\.\.\/\.\.\/\.\.\/(.*)\.ts';$/gm),
  ]);
  expect(imports).not.toEqual([]);
  // The checker multiplies the factors that this file proposes.
  const known = [...filesIn(section), ...SHARED, 'src/numerics/exact/factoring.ts'];
  expect(imports.map(([, path]) => `src/${path}.ts`).filter((path) => !known.includes(path))).toEqual([]);
});

it('states the number of lines to within 100', () => {
  const lines = [...checker, ...filesIn(trusted)].reduce(
    (sum, path) => sum + readFileSync(path, 'utf8').split('\n').length - 1,
    0,
  );
  const stated = Number.parseInt(untrusted.replace(',', ''), 10);
  expect(Math.abs(lines - stated), `the files have ${lines} lines`).toBeLessThanOrEqual(100);
});
