/** Keeps the reference of theorem fields complete. */
import { expect, it } from 'vitest';
import { PROOF_FIELDS } from '../../src/model/reader/proofFields.js';
import { THEOREM_FIELDS } from '../../src/model/reader/theoremSpec.js';
import { read } from './pages.js';

it('documents every field of a theorem and of its proof', () => {
  const firstCells = read('docs/reference/theorem-fields.md')
    .match(/^\| [^|]*/gm)!
    .join('');
  const fields = Object.keys({ ...THEOREM_FIELDS, ...PROOF_FIELDS });
  expect(fields.filter((field) => !firstCells.includes(`\`${field}\``))).toEqual([]);
});
