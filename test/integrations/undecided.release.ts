/** The costly cases of undecided.slow.ts. */
import { afterEach, describe, expect, it } from 'vitest';
import { theorem } from '../../src/index.ts';
import { oneIn } from '../support/tiers.ts';
import '../../src/vitest.ts';
import { PROVED_BOUND, provedTheorem } from '../support/provedTheorem.ts';
import { ONLY_PROOF, run, uniform, warn } from './undecidedFixtures.ts';

afterEach(() => warn.mockClear());

const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

describe('property', () => {
  it('gives up if too few draws are decided', async () => {
    expect(String((await run(uniform('P[z > 2] <= 10^-9'))).errorInstance)).toMatch(
      /inconclusive.*too small to confirm/s,
    );
  });

  it('takes a larger sample to refute a small excess', async () => {
    expect(String((await run(uniform('P[z < 0.01] <= 0.0075'), 1)).errorInstance)).toContain('violated');
  });

  it.each(oneIn(2, [{ where: ['d >= 1000'] }, { claim: `${PROVED_BOUND} when k >= 10^7` }]))(
    'needs a proof for %j',
    async (changes) => {
      expect((await run(provedTheorem(changes))).failed).toBe(false);
      expect(warn).toHaveBeenCalledWith(ONLY_PROOF);
      const unprovable = provedTheorem({
        ...changes,
        claim: changes.claim?.replace('4*k', '5*k') ?? 'gap <= L*D^2/(5*k + 2)',
        proof: undefined,
      });
      expect(String((await run(unprovable, 1)).errorInstance)).toContain('inconclusive');
    },
  );

  it('refutes a method that is unstable in mean square', async () => {
    const method = ['a ~ exponential(1)', 'x+ = x - 1.2*a/L*∇f(x)'];
    const subject = theorem({ assumes: STRONGLY_CONVEX, method, claim: 'E[gap] <= 10^6*Delta' });
    expect(String((await run(subject, 20)).errorInstance)).toContain('violated');
  });

  it('does not discard a heavy tail without exact expectations', async () => {
    // A lognormal step size has no moments. The mean gap grows by the factor 1.2 in each step.
    const method = ['u_k ~ normal(0, 1)', 'x_{k+1} = x_k - exp(u_k)/(2*L)*∇f(x_k)'];
    const subject = theorem({ assumes: STRONGLY_CONVEX, method, claim: 'E[gap] <= 4*Delta' });
    expect(String((await run(subject, 20)).errorInstance)).toMatch(/inconclusive.*rare large values/s);
  });

  it('discards a heavy tail of a claim that holds on exact expectations', async () => {
    const method = ['u ~ uniform^d', 'x+ = x - u^(-1/3)*∇f(x)/(2*L)'];
    const subject = theorem({ assumes: STRONGLY_CONVEX, method, claim: 'E[gap] <= (1 - 3*mu/(4*L))^k*Delta' });
    expect((await run(subject, 12)).failed).toBe(false);
  });

  it('does not discard a mean that is clearly below its claimed value', async () => {
    const subject = theorem({ where: ['z ~ normal', '0 <= a <= 1'], claim: 'E[|z|] = (2 if a < 1/2 else sqrt(2/pi))' });
    expect(String((await run(subject)).errorInstance)).toContain('inconclusive');
  });
});
