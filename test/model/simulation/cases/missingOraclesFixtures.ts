/** Definitions that missingOracles.slow.ts and missingOracles.release.ts share. */

import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

export function verdictWith(batchSize: number, claim = 'E_k[|g_k|^2] <= 2*|E_k[g_k]|^2') {
  const withoutVariance = theorem({
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: [`g_k = (sum_{j=1}^{${batchSize}} ∇f(x_k; xi_{k,j}))/${batchSize}`, 'x_{k+1} = x_k - g_k/L'],
    claim,
  });
  return check(withoutVariance, { quick: true });
}
