/** A convergence claim is vacuous if it also holds for a method that does not move. */
import { describe, expect, it } from 'vitest';
import { isVacuous } from '../../../../src/engines/testing/stages/vacuity.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const SUBGRADIENT: TestText = {
  assumes: ['convex', 'lipschitz(G)', 'minimizer'],
  method: 'x+ = x - D/(G*sqrt(T))*∇f(x)',
  parameters: { T: '1..50' },
  claim: 'gap <= 100*G*D/sqrt(T) when k = T',
};

function isVacuousWith(changes: Partial<TestText>): boolean {
  const underTest = stated({ ...SUBGRADIENT, ...changes });
  const effort = effortOf({});
  return isVacuous(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], drawPool(underTest, 1, effort));
}

describe('vacuity', () => {
  it('is detected if the constant is too large for the tested horizons', () => {
    expect(isVacuousWith({})).toBe(true);
  });

  it('is ruled out by a failure of the method that does not move', () => {
    expect(isVacuousWith({ claim: 'gap <= 5*G*D/sqrt(T) when k = T' })).toBe(false);
  });

  it('is detected although the method that steps uphill fails', () => {
    // The initial gap is at most G*D, which is below this bound up to T = 100.
    expect(isVacuousWith({ claim: 'gap <= 10*G*D/sqrt(T) when k = T' })).toBe(true);
  });

  it('takes the long runs into account, which a test range does not limit', () => {
    const loose = { claim: 'gap <= 30*G*D/sqrt(T) when k = T' };
    expect(isVacuousWith(loose)).toBe(true);
    expect(isVacuousWith({ ...loose, parameters: {}, testRanges: { T: '1..50' } })).toBe(false);
  });

  it('is judged by reversed steps if the left side vanishes at rest', () => {
    const descent = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L' };
    expect(isVacuousWith({ ...descent, claim: '|x_k - x_{k-1}|^2 <= D^2/k when k >= 1' })).toBe(false);
  });

  it('does not concern a bound that claims no convergence', () => {
    expect(isVacuousWith({ claim: 'gap <= 100*G*D' })).toBe(false);
  });
});
