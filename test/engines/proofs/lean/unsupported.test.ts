/**
 * Tests that the export to Lean refuses, with a reason, the proofs that the checker accepts but it cannot translate.
 */
import { describe, expect, it } from 'vitest';
import { checkProof } from '../../../../src/engines/proofs/checker/check.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { HINTS } from '../../../../src/engines/proofs/hints.ts';
import { exportClaim } from '../../../../src/engines/proofs/lean/records.ts';
import { theorem as define } from '../../../../src/model/reader/theorem.ts';
import { library } from '../../../support/library.ts';

/** Returns why a theorem is not exported, after checking that its proof is valid. */
function exportError(definition: Parameters<typeof define>[0]): string | undefined {
  const theorem = define(definition);
  const [claim] = theorem.claims;
  expect(checkProof(readStatement(theorem, claim), claim.proof!, HINTS)).toMatchObject({ isValid: true });
  return exportClaim('example', theorem, 0).reason;
}

describe('the export to Lean', () => {
  it('refuses two samples in one iteration', () => {
    const method = 'x_{k+1} = x_k + ∇f(x_k; xi_{1,k}) - ∇f(x_k; xi_{2,k})';
    const claim = 'E[|x_k - x_0|^2] <= 2*k*sigma2';
    const proof = { invariant: '|x_k - x_0|^2 <= 2*k*sigma2', step: { 'bounded-variance': '1' } };
    expect(exportError({ assumes: ['unbiased', 'bounded-variance(sigma2)'], method, claim, proof })).toContain(
      'several independent samples in one iteration',
    );
  });

  it('refuses a proof through another bound', () => {
    const proof = { invariant: '|x - x0|^2 <= 0', bound: '0' };
    expect(exportError({ method: 'x+ = x', claim: '|x - x0|^2 <= k', proof })).toContain(
      'the comparison of two bounds',
    );
  });

  it.each([
    ['adaptive/adagrad-norm-damped-regret', 'a step size that depends on a sum of squared norms'],
    ['adaptive/rmsprop-nonconvex-epsilon', 'entrywise operations on vectors'],
    ['distributed/local-sgd-pl', '"mod(k + 1, H)"'],
    ['sharpness/smoothout', 'expectations over the random vector u'],
    ['stability/lpf-sgd-convex', 'expectations over the random vector u'],
    ['stability/gd-convex', 'the step from the distance of two runs to their losses'],
    ['stability/sgd-strongly-convex', 'the step from the distance of two runs to their losses'],
    ['distributed/leader-sgd-nonconvex', 'a point that the run selects'],
    ['distributed/grawa', 'a point that the run selects'],
    ['decentralized/al-dsgd', 'a point that the run selects'],
    ['decentralized/random-gossip-sgd', 'a random mixing matrix'],
    ['sharpness/entropy-sgd', 'the invariants of an inner loop'],
    ['adaptive/sc-adagrad', 'the sum over coordinates'],
  ])('refuses %s', (id, subject) => {
    expect(exportClaim(id, library.theorems[id], 0).reason).toBe(`the export does not translate ${subject}`);
  });

  it('refuses an update of a random entry that depends on which entry is drawn', () => {
    const id = 'distributed/async-sgd-random-arrivals';
    expect(exportClaim(id, library.theorems[id], 0).reason).toContain('selects a branch or an entry to update');
  });

  it('refuses the sum of a vector and a number', () => {
    const reason = exportError({ method: 'x+ = x + 1', claim: '0 <= |x|^2', proof: {} });
    expect(reason).toBe('the export does not translate "x_k + 1"');
  });

  it('refuses the dimension', () => {
    const reason = exportError({ method: 'x+ = x', claim: '0 <= d + |x|^2', proof: {} });
    expect(reason).toBe('the export does not translate the dimension d');
  });

  it('refuses cases by a period that the theorem does not mention', () => {
    const reason = exportError({ method: 'x+ = x', claim: '0 <= |x|^2', proof: { each: ['mod(k, 2)'] } });
    expect(reason).toBe('the export does not translate "mod(k, 2)"');
  });

  it('refuses a sequence whose limits depend on k', () => {
    const reason = exportError({
      method: 'x+ = a_k*x',
      where: ['0 < a_k <= 1/(k + 1)'],
      claim: '0 <= |x|^2',
      proof: {},
    });
    expect(reason).toBe('the export does not translate a limit of a that depends on k');
  });

  it('refuses a proof that needs the sign of a sum over iterations', () => {
    const reason = exportError({
      method: 'x+ = a_k*x',
      where: ['a_k > 0'],
      claim: '0 <= |x|^2 + sum_{j<k} a_j',
      proof: {},
    });
    expect(reason).toContain('sign');
  });

  it('refuses a variance bound at a point that an adversary chooses', () => {
    const reason = exportError({
      assumes: ['unbiased', 'bounded-variance(sigma2)'],
      method: ['any v: |v|^2 <= 1', 'x+ = g(v) - ∇f(v)'],
      claim: 'E[|x|^2] <= sigma2 + |x0|^2',
      proof: { invariant: '|x|^2 <= sigma2 + |x0|^2', step: { invariant: '0', 'bounded-variance': '1' } },
    });
    expect(reason).toBe('the proof needs the vector of an `any` line to be independent of a draw');
  });
});
