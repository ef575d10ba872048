/**
 * Tests the stored outputs of the notebooks. It is not in `npm test`, since Jupyter saves every edit to these files.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const { cellErrors } = await import(new URL('../../scripts/test/cellErrors.ts', import.meta.url).href);

const files = readdirSync('notebooks', { recursive: true, encoding: 'utf8' });
const notebooks = files.filter((file) => file.endsWith('.ipynb') && !file.includes('.ipynb_checkpoints'));

it.each(notebooks)('finds no surprise in the stored outputs of %s', (file) => {
  expect(cellErrors(JSON.parse(readFileSync(`notebooks/${file}`, 'utf8')))).toEqual([]);
});

it.each(notebooks)('stores every figure of %s as a PNG, which an untrusted notebook shows too', (file) => {
  expect(
    readFileSync(`notebooks/${file}`, 'utf8').match(/"(image\/svg\+xml|application\/vnd\.plotly.*?)"/g),
  ).toBeNull();
});
