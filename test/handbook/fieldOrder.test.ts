/** Checks that every theorem file has its fields in the same order. It reads their text, and parses no formula. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { FIELD_ORDER } from '../../src/model/reader/fields/theoremSpec.ts';
import { sourceStrings } from '../../src/output/format/sourceStrings.ts';

/** Lists the field names of each theorem and claim in a file. An ablation, which has a `reason`, is neither. */
function listFields(file: string): string[][] {
  return sourceStrings(file, readFileSync(file, 'utf8'))
    .filter(({ field }) => field === 'title' || field === 'claim')
    .map(({ siblings }) => siblings.map(({ name }) => name))
    .filter((names) => !names.includes('reason') && names.some((name) => name === 'claim' || name === 'claims'));
}

it('writes the fields of each theorem and claim in the order of docs/reference/theorem-fields.md', () => {
  const files = globSync(['theorems/**/*.ts', 'src/cli/templates/*.ts']);
  const objects = files.flatMap((file) => listFields(file).map((names) => ({ file, names })));
  expect(objects).not.toHaveLength(0);
  for (const { file, names } of objects) {
    const sorted = FIELD_ORDER.filter((name) => names.includes(name));
    expect(names, `${file}: Order the fields as ${sorted.join(', ')}.`).toEqual(sorted);
  }
});
