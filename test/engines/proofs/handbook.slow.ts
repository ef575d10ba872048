/** Writes the handbook's proofs as LaTeX. test/handbook/theorems.slow.ts checks all of them in every run. */

import { describe, expect, it } from 'vitest';
import { proofLatex } from '../../../src/engines/proofs/latex.js';
import { checkClaim } from '../../../src/engines/proofs/prove.js';
import { library } from '../../support/library.js';
import { oneIn } from '../../support/nightly.js';

describe('the proofs of the handbook', () => {
  it('are accepted, and can be written as LaTeX', () => {
    const claims = Object.entries(library.theorems).flatMap(([id, theorem]) =>
      theorem.claims.flatMap((claim) => (claim.proof ? { id, theorem, claim } : [])),
    );
    const rejected = oneIn(4, claims, ({ id }) => id).flatMap(({ id, theorem, claim }) => {
      const result = checkClaim(theorem, claim);
      if (result.status !== 'proved') return `${id}: ${result.why}`;
      expect(proofLatex(theorem, claim, claim.proof!, result.region)).toContain('\\begin{proof}');
      return [];
    });
    expect(rejected).toEqual([]);
    expect(claims).not.toHaveLength(0);
  }, 300_000);
});
