/** Prints the handbook's proofs. test/handbook/recording/exact.slow.ts verifies all of them in the gate. */

import { describe, expect, it } from 'vitest';
import { findClaim } from '../../../../src/api/experiments/declaredExperiments.ts';
import { listSurvey } from '../../../../src/api/survey/theorems.ts';
import { UNPRINTED } from '../../../../src/engines/proofs/print/latex.ts';
import { typesetProof } from '../../../../src/web/session/proof.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

describe('the proofs of the handbook', () => {
  it('are accepted and typeset, and every step of a proof of the survey is printed', () => {
    const ofSurvey = new Set(listSurvey().map(({ id, claim }) => findClaim(id, claim)));
    const claims = Object.entries(library.theorems).flatMap(([id, theorem]) =>
      theorem.claims.flatMap((claim, index) => (claim.proof ? { id, theorem, claim, index } : [])),
    );
    const faulty = oneIn(4, claims, ({ id }) => id).flatMap(({ id, theorem, claim, index }) => {
      const printed = typesetProof(theorem, index);
      if (!printed) return `${id}: rejected`;
      return ofSurvey.has(claim) && printed.latex.includes(UNPRINTED) ? `${id}: a step is not printed` : [];
    });
    expect(faulty).toEqual([]);
    expect(claims).not.toHaveLength(0);
  }, 300_000);
});
