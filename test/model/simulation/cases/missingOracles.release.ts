/** The costly cases of missingOracles.slow.ts. */
import { describe, expect, it } from 'vitest';
import { verdictWith } from './missingOraclesFixtures.ts';

describe('a conditional expectation over a batch', { timeout: 120_000 }, () => {
  it('does not hold if all instances with noise were skipped', () => {
    const { verdict, stageReasons, skippedTests } = verdictWith(9);
    expect(verdict).toBe('inconclusive');
    expect(stageReasons.randomTests).toContain('only instances without noise');
    expect(skippedTests?.join()).toMatch(/at least [\d,]+ instances: .* a high cost/);
  });

  it('does not hold either if it is computed for each history of an update rule', () => {
    expect(verdictWith(12, 'E_k[|g_k|^2] <= 2*|∇f(x_k)|^2').verdict).toBe('inconclusive');
  });
});
