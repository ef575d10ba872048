/** Tests that no stored or mutated proof is accepted for a false variant of its theorem. */
import { describe, expect, it } from 'vitest';
import { listPositions } from '../../../../../src/api/survey/rows.ts';
import { checkClaim } from '../../../../../src/engines/proofs/prove.ts';
import { byTier, inReleaseSuite, oneIn, SEED } from '../../../../support/tiers.ts';
import { ablatedVariants, type FalseVariant, falseVariants, mutated } from './mutations.ts';

const variants = falseVariants();

const SURVEY = [...new Set(listPositions().map(({ id }) => id))];
const isOfSurvey = ({ id }: FalseVariant): boolean => SURVEY.includes(id);

const acceptedOf = (tried: readonly FalseVariant[]): string[] =>
  tried
    .filter(({ theorem, claim, proof }) => checkClaim(theorem, { ...claim, proof }).status === 'proved')
    .map(({ name }) => name);

const BATCH_SIZE = 100;
const BATCHES = byTier({ gate: 1, robustness: 10 });
/** Each seed has its own batches. */
const batches = Array.from({ length: BATCHES }, (_, i) => (SEED - 1) * BATCHES + i);

describe('a false variant of a theorem', { timeout: 1_800_000 }, () => {
  it('is not proved by the proof of the theorem', () => {
    const others = variants.filter((variant) => !isOfSurvey(variant));
    expect(others).not.toHaveLength(0);
    expect(acceptedOf(oneIn(8, others, ({ name }) => name))).toEqual([]);
  });

  it.each(batches)('is not proved by a mutation of that proof, in batch %i', (batch) => {
    const indices = Array.from({ length: BATCH_SIZE }, (_, i) => batch * BATCH_SIZE + i);
    const accepted = indices.filter((i) => {
      const { theorem, claim, proof } = variants[(7 * i) % variants.length];
      return checkClaim(theorem, { ...claim, proof: mutated(proof, String(i)) }).status === 'proved';
    });
    expect(accepted).toEqual([]);
  });
});

inReleaseSuite(() => {
  describe('a proof of the survey', { timeout: 1_800_000 }, () => {
    it.each([
      ['mutant', () => variants.filter(isOfSurvey)],
      ['ablation', () => SURVEY.flatMap(ablatedVariants)],
    ])('is accepted for no %s of its theorem', (_, list) => {
      const tried = oneIn(6, list(), ({ name }) => name);
      expect(tried).not.toHaveLength(0);
      expect(acceptedOf(tried)).toEqual([]);
    });
  });
});
