/** The costly cases of soundness.slow.ts. */
import { describe, expect, it } from 'vitest';
import { oneIn } from '../../../../support/tiers.ts';
import { ablatedVariants } from './mutations.ts';
import { acceptedOf, isOfSurvey, SURVEY, variants } from './soundnessFixtures.ts';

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
