/** Keeps the reference of theorem fields complete. */
import { expect, it } from 'vitest';
import { PROOF_FIELDS } from '../../src/model/reader/fields/proofFields.ts';
import { FIELD_ORDER, PROVENANCE_FIELDS, THEOREM_FIELDS } from '../../src/model/reader/fields/theoremSpec.ts';
import { read } from './pages.ts';

it('documents every field of a theorem, of its provenance and of its proof', () => {
  const firstCells = read('docs/reference/theorem-fields.md')
    .match(/^\| [^|]*/gm)!
    .join('');
  // The public `theorem` makes this field from `measure` and `bound`.
  const { boundCode: _, ...written } = THEOREM_FIELDS;
  const fields = [...Object.keys({ ...written, ...PROVENANCE_FIELDS, ...PROOF_FIELDS }), 'measure', 'bound'];
  expect(fields.filter((field) => !firstCells.includes(`\`${field}\``))).toEqual([]);
});

it('lists the fields of a theorem in the order of the handbook', () => {
  const sections = read('docs/reference/theorem-fields.md').split(/^## /m);
  // The subsections describe the parts of single fields.
  const rows = sections.flatMap((section) => [...section.split(/^### /m)[0].matchAll(/^\| `(\w+)` /gm)]);
  expect(rows.map(([, field]) => field)).toEqual(FIELD_ORDER.filter((field) => field !== 'boundCode'));
});
