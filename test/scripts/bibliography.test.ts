/** Tests that the build rejects an incomplete BibTeX entry. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

const { readBibliography } = await import(new URL('../../scripts/build/bibliography.ts', import.meta.url).href);

const folder = mkdtempSync(join(tmpdir(), 'boundlab-bibliography-'));
afterAll(() => rmSync(folder, { recursive: true }));

function readEntry(kind: string, field: string, title = 'A') {
  const path = join(folder, 'references.bib');
  writeFileSync(path, `@${kind}{doe2020, author = {Doe, Jane}, title = {${title}}, year = {2020}, ${field} = {B}}`);
  return readBibliography(path);
}

it.each([
  ['article', 'journal'],
  ['InProceedings', 'booktitle'],
  ['book', 'publisher'],
  ['misc', 'eprint'],
  ['misc', 'url'],
])('accepts @%s with its %s, and rejects it without', (kind, field) => {
  expect(readEntry(kind, field)).toHaveProperty('doe2020');
  expect(() => readEntry(kind, 'note')).toThrow(field);
});

it('rejects a title that LaTeX would spoil', () => {
  expect(() => readEntry('book', 'publisher', 'Momentum in Adam')).toThrow('{Adam}');
  expect(() => readEntry('book', 'publisher', 'The rate 1/k^2')).toThrow('dollar');
  expect(readEntry('book', 'publisher', 'The rate {$O(1/k^2)$} of {Adam}').doe2020.title).toBe(
    'The rate O(1/k^2) of Adam',
  );
});

it('rejects an unknown type', () => {
  expect(() => readEntry('articel', 'journal')).toThrow('articel');
});
