/**
 * Validates the types in a claim's `proof` field. The formulas stay text until the proof is checked.
 *
 * A `Check` returns undefined for a valid value, and otherwise a description of what was expected. So `!text(x)` means
 * that x is a string.
 */

import { type Check, checkFields, flag, listOf, record, recordOf, text } from '../../../common/validateFields.ts';
import type { Induction, Proof, ProofCase, Squares } from '../../definitions/proof.ts';

const count: Check = (value) => (Number.isInteger(value) && Number(value) >= 0 ? undefined : 'a nonnegative integer');
const texts = listOf(text, 'a list of strings');
const isRow = (row: unknown): boolean => Array.isArray(row) && row.length === 2 && !text(row[0]) && !count(row[1]);

/** Checks one sum of squares in a proof, which has a weight, rows and a matrix. */
const block: Check = (value) => {
  const { weight, rows, matrix } = (record(value) ? {} : value) as Squares;
  const isValid = !text(weight) && Array.isArray(rows) && rows.every(isRow) && !texts(matrix);
  return isValid ? undefined : 'a block of squares';
};

const multipliers: Check = (value) => {
  const { squares = [], ...others } = (record(value) ? { value } : value) as Record<string, unknown>;
  const isValid = !record(value) && !listOf(block, '')(squares) && Object.values(others).every((field) => !text(field));
  return isValid ? undefined : "multipliers such as { 'interpolation(x, x*)': '2*eta' }";
};

const INDUCTION_FIELDS: Readonly<Record<keyof Induction, Check>> = {
  invariant: text,
  start: multipliers,
  step: multipliers,
};

export const PROOF_FIELDS: Readonly<Record<keyof ProofCase, Check>> = {
  ...INDUCTION_FIELDS,
  when: text,
  assuming: texts,
  cases: listOf(record, 'a list of cases'),
  each: texts,
  from: count,
  history: count,
  horizon: flag,
  norms: flag,
  state: texts,
  feasible: texts,
  secondMoments: texts,
  lemmas: recordOf(record, '{ invariant, start, step }'),
  loop: recordOf(record, '{ invariant, start, step }'),
  conclusion: multipliers,
  early: listOf(multipliers, 'a list of multipliers'),
  bound: text,
  comparison: multipliers,
  coordinates: texts,
};

/** @throws {@link DefinitionError} if a field is unknown or has the wrong type. */
export function readProof(spec: ProofCase | Proof, where: string): Proof {
  const cases = [spec].flat();
  for (const proofCase of cases) {
    checkFields(proofCase, PROOF_FIELDS, where);
    for (const field of ['lemmas', 'loop'] as const)
      for (const [name, lemma] of Object.entries(proofCase[field] ?? {}))
        checkFields(lemma, INDUCTION_FIELDS, `${where}.${field}.${name}`);
    if (proofCase.cases) readProof(proofCase.cases, `${where}.cases`);
  }
  return cases;
}
