/** The costly cases of matrices.slow.ts. */
import { describe, expect, it } from 'vitest';
import { muon } from '../../src/model/library/methods/muon.ts';
import { MUON, verdictOf, withError } from './matricesFixtures.ts';

describe('checking', () => {
  it('accepts that bound in the nuclear norm', () => {
    expect(verdictOf({ ...MUON, claim: withError('*') }).verdict).toBe('holds');
  });

  it('lets a claim on the built-in Muon use the sizes', () => {
    const ofCode = { method: muon({ eta: 'eta' }), where: ['x_0 ∈ ℝ^(m x n)', 'eta > 0'] };
    expect(verdictOf({ ...ofCode, claim: '|x+ - x|_F^2 <= eta^2*min(m, n)' }).verdict).toBe('holds');
    expect(verdictOf({ ...ofCode, claim: '|x+ - x|_F^2 <= eta^2*sqrt(min(m, n))' }).verdict).toBe('violated');
  });
});
