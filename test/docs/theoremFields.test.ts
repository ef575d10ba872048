/** Keeps the reference of theorem fields complete. */
import { expect, it } from 'vitest';
import { PROOF_FIELDS } from '../../src/model/reader/proofFields.js';
import { THEOREM_FIELDS } from '../../src/model/reader/theoremSpec.js';
import { read } from './pages.js';

it('documents every field of a theorem and of its proof', () => {
  const firstCells = read('docs/reference/theorem-fields.md')
    .match(/^\| [^|]*/gm)!
    .join('');
  // The public `theorem` makes this field from `measure` and `bound`.
  const { boundCode: _, ...written } = THEOREM_FIELDS;
  const fields = [...Object.keys({ ...written, ...PROOF_FIELDS }), 'measure', 'bound'];
  expect(fields.filter((field) => !firstCells.includes(`\`${field}\``))).toEqual([]);
});
