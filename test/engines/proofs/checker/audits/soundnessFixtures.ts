/** Definitions that soundness.slow.ts and soundness.release.ts share. */

import { listPositions } from '../../../../../src/api/survey/rows.ts';
import { checkClaim } from '../../../../../src/engines/proofs/prove.ts';
import { type FalseVariant, falseVariants } from './mutations.ts';

export const variants = falseVariants();

export const SURVEY = [...new Set(listPositions().map(({ id }) => id))];
export const isOfSurvey = ({ id }: FalseVariant): boolean => SURVEY.includes(id);

export const acceptedOf = (tried: readonly FalseVariant[]): string[] =>
  tried
    .filter(({ theorem, claim, proof }) => checkClaim(theorem, { ...claim, proof }).status === 'proved')
    .map(({ name }) => name);
