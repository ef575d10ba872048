/** Tests the verdict on a false claim whose conditional expectation is too costly to enumerate. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

function verdictWith(batchSize: number, claim = 'E_k[|g_k|^2] <= 2*|E_k[g_k]|^2') {
  const withoutVariance = theorem({
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: [`g_k = (sum_{j=1}^{${batchSize}} ∇f(x_k; xi_{k,j}))/${batchSize}`, 'x_{k+1} = x_k - g_k/L'],
    claim,
  });
  return check(withoutVariance, { quick: true });
}

describe('a conditional expectation over a batch', { timeout: 120_000 }, () => {
  it('is enumerated if the batch is small', () => {
    expect(verdictWith(2).verdict).toBe('violated');
  });

  it('does not hold if all instances with noise were skipped', () => {
    const { verdict, stageReasons, skippedTests } = verdictWith(9);
    expect(verdict).toBe('inconclusive');
    expect(stageReasons.randomTests).toContain('only instances without noise');
    expect(skippedTests?.join()).toMatch(/at least [\d,]+ instances: .* a high cost/);
  });

  it('does not hold either if it is computed for each history of an update rule', () => {
    expect(verdictWith(12, 'E_k[|g_k|^2] <= 2*|∇f(x_k)|^2').verdict).toBe('inconclusive');
  });

  it('reports no skipped instances if there are none', () => {
    const coin = theorem({
      assumes: ['smooth(L)'],
      method: ['s_k ~ Bernoulli(1/2)', 'g_k = s_k*∇f(x_k)', 'x_{k+1} = x_k - g_k/L'],
      claim: 'E_k[|g_k|^2] <= 3*|E_k[g_k]|^2',
    });
    expect(check(coin, { quick: true }).skippedTests?.join()).not.toContain('a high cost');
  });
});
