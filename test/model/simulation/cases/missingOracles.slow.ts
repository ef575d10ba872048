/** Tests the verdict on a false claim whose conditional expectation is too costly to enumerate. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { verdictWith } from './missingOraclesFixtures.ts';

describe('a conditional expectation over a batch', { timeout: 120_000 }, () => {
  it('is enumerated if the batch is small', () => {
    expect(verdictWith(2).verdict).toBe('violated');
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
