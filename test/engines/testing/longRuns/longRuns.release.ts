/** The costly cases of longRuns.slow.ts. */
import { describe, expect, it } from 'vitest';
import { property } from '../../../../src/fast-check.ts';
import { check } from '../../../../src/index.ts';
import { evidenceRows } from '../../../../src/output/format/evidence.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { broken, refutingParameters } from './longRunsFixtures.ts';

it('makes the fast-check property of a broken method fail, on a draw that repeats the search', async () => {
  const subject = broken('distributed/fedavg-strongly-convex');
  const { errorInstance, counterexample, numShrinks } = await runDetails(property(subject), { seed: 1, numRuns: 10 });
  expect(String(errorInstance)).toMatch(/violated: found by the searches of check.*seed: 1.*VIOLATED/s);
  expect(counterexample![0]).toHaveProperty('searchSeed');
  expect(numShrinks).toBe(0);
  const repeated = await runDetails(property(subject), { examples: [counterexample!], numRuns: 1 });
  expect(String(repeated.errorInstance)).toBe(String(errorInstance));
});

describe('the exponent of a size', () => {
  it('refutes a drift of local SGD that is linear in the number of local steps', () => {
    const parameters = refutingParameters({
      assumes: [
        'finite-sum(n)',
        'smooth(L)@each',
        'dissimilarity(zeta2)',
        'pl(mu)',
        'bounded-below',
        'unbiased',
        'bounded-variance(sigma2)',
      ],
      method: ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x+ = mean_i y_i', 'x_i+ = x+ if mod(k + 1, H) = 0 else y_i'],
      where: ['H ∈ ℕ', '0 < eta <= 1/(2*L*H)'],
      claim: 'E[gap] <= (1 - eta*mu)^k*Delta + (eta*L*sigma2/n + 2*L^2*eta^2*(H - 1)*(sigma2 + zeta2))/(2*mu)',
    });
    expect(parameters?.H).toBeGreaterThan(32);
  });

  it('grows the inverse spectral gap, and reports it', () => {
    const verdict = check('decentralized/al-dsgd');
    expect(verdict.search?.maxInverseSpectralGap).toBeGreaterThan(11);
    expect(evidenceRows(verdict)[0][1]).toContain('inverse spectral gap');
  });
});
