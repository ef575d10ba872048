/** Keeps the reference of theorem fields complete. */
import { expect, it } from 'vitest';
import { PROOF_FIELDS } from '../../src/model/reader/proofFields.js';
import { PROVENANCE_FIELDS, THEOREM_FIELDS } from '../../src/model/reader/theoremSpec.js';
import { read } from './pages.js';

it('documents every field of a theorem, of its provenance and of its proof', () => {
  const firstCells = read('docs/reference/theorem-fields.md')
    .match(/^\| [^|]*/gm)!
    .join('');
  // The public `theorem` makes this field from `measure` and `bound`.
  const { boundCode: _, ...written } = THEOREM_FIELDS;
  const fields = [...Object.keys({ ...written, ...PROVENANCE_FIELDS, ...PROOF_FIELDS }), 'measure', 'bound'];
  expect(fields.filter((field) => !firstCells.includes(`\`${field}\``))).toEqual([]);
});
