/** Tests that no notebook shows a failed verdict that its text does not expect. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const { cellErrors } = await import(new URL('../../scripts/test/cellErrors.mjs', import.meta.url).href);

const files = readdirSync('notebooks', { recursive: true, encoding: 'utf8' });
const notebooks = files.filter((file) => file.endsWith('.ipynb') && !file.includes('.ipynb_checkpoints'));

it.each(notebooks)('finds no surprise in the stored outputs of %s', (file) => {
  expect(cellErrors(JSON.parse(readFileSync(`notebooks/${file}`, 'utf8')))).toEqual([]);
});

it.each([
  [{ data: { 'image/svg+xml': ['<text>violated; n = 1</text>'] } }, [], 1],
  [{ text: ['INCONCLUSIVE  mine'] }, [], 1],
  [{ text: ['HOLDS  mine'] }, ['expects-violated'], 1],
  [{ text: ['VIOLATED  mine'] }, ['expects-violated'], 0],
])('judges the output %j with the tags %j', (output, tags, count) => {
  expect(cellErrors({ cells: [{ outputs: [output], metadata: { tags } }] })).toHaveLength(count);
});
