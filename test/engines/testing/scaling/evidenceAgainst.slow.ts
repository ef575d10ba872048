/** For a user's unproved claim, evidence against it is not a pass, and neither is the lack of any for it. */
import { describe, expect, it } from 'vitest';
import { check, reproduce, theorem } from '../../../../src/index.ts';
import { CONVEX, descent } from '../../../support/solvers.ts';

const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;
const GD = 'x+ = x - ∇f(x)/L';
const NESTEROV = 'x+ = y - ∇f(y)/L; y+ = x+ + k/(k + 3)*(x+ - x)';
const convex = (method: string, claim: string) => theorem({ assumes: CONVEX, method, claim });

describe('a ratio that keeps rising', { tags: 'wrong-verdict' }, () => {
  it.each([
    // Huber functions attain L*D^2/(4k + 2) and 2*L*D^2/(k^2 + 5k + 6), which are larger from k = 1.1e9 and 4.6e6 on.
    [GD, '2*L*D^2/(k + 1)^1.1', 0.1, /fails near k = 1e9/],
    [NESTEROV, '20*L*D^2/(k + 1)^2.15', 0.15, /fails near k = [45]e6/],
    [GD, '1e12*L*D^2/(k + 1)^1.5', 0.5, /fails near k = \de25/],
  ])('is inconclusive for %s under %s, as its O(...) form grows', (method, bound, exponent, reason) => {
    const { verdict, claims } = check(convex(method, `gap <= ${bound}`));
    expect(verdict).toBe('inconclusive');
    expect(claims[0].reason).toMatch(reason);
    expect(claims[0].growth!.exponent).toBeCloseTo(exponent, 1);
    expect(check(convex(method, `gap = O(${bound.replace(/^[\de]+\*/, '')})`)).order!.status).toBe('grows');
  });

  it('is not suspected of a true bound with a large term of lower order', { tags: 'release' }, () => {
    expect(check(convex(NESTEROV, 'gap <= 1000*L*D^2/(k + 1)^3 + 4*L*D^2/(k + 1)^2')).verdict).toBe('holds');
  });

  it('fails reproduce, although the slope is within its tolerance', () => {
    const { passed, curves } = reproduce(convex(GD, 'gap <= 2*L*D^2/(k + 1)^1.09'));
    expect(passed).toBe(false);
    expect(curves[0]).toMatchObject({ status: 'inconclusive', note: expect.stringContaining('still grows') });
  });
});

describe('a test that also passes for a method that does not move', { tags: 'wrong-verdict' }, () => {
  it.each([
    ['an update rule', 'x+ = x - g(x)/(2*L)'],
    ['a solver', descent(0.5)],
  ])('is inconclusive for %s if no run is long enough', (_, method) => {
    const claim = 'E[gap] <= 1e6*(L*D^2 + sigma2/L)/sqrt(k + 1)';
    const { verdict, claims } = check(theorem({ assumes: [...CONVEX, ...NOISE], method, claim }), { quick: true });
    expect(verdict).toBe('inconclusive');
    expect(claims[0]).toMatchObject({ vacuous: true, reason: expect.stringContaining('does not move') });
  });

  const subgradient = (step: string) =>
    theorem({
      assumes: ['convex', 'lipschitz(G)', 'minimizer'],
      method: `x+ = x - ${step}*∇f(x)`,
      claim: 'gap <= 300*G*D/sqrt(T) when k = T',
    });

  it('is run longer, where a true bound holds', () => {
    // The initial gap is at most G*D, so nothing can fail before T = 90,000.
    const { verdict, vacuous } = check(subgradient('D/(G*sqrt(T))'), { quick: true });
    expect({ verdict, vacuous }).toEqual({ verdict: 'holds' });
  });

  it('is run longer, where a false bound does not pass', () => {
    const { passed, claims } = check(subgradient('D/(G*T^2)'), { quick: true });
    expect(passed).toBe(false);
    expect(claims[0].reason).toMatch(
      /fails only after [\d,]{6,} iterations, where repeating the run in high precision/,
    );
  });
});

describe('workers', () => {
  const workers = (method: string[], floor: string) =>
    theorem({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', ...NOISE],
      method,
      where: ['n ∈ ℕ', '0 < eta <= 1/(4*L)'],
      claim: `E[distSquared] <= (1 - eta*mu)^k*D^2 + 2*eta*sigma2/(mu*n)${floor}`,
    });

  it('are as many as a declared n, and not as the components of the problem', () => {
    const minibatch = workers(['y_i = x_i - eta*g_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+'], '');
    expect(minibatch.reading().join()).toContain('i = 1..n');
    expect(check(minibatch, { quick: true }).verdict).toBe('holds');
  });

  it('that never average are refuted by their bias, with many workers and a small step', { tags: 'release' }, () => {
    const isolated = workers(['x_i+ = x_i - eta*g_i(x_i)', 'x+ = mean_i x_i+'], ' + 2*L*eta^2*sigma2/mu');
    expect(check(isolated, { seed: 2 }).verdict).toBe('violated');
  });
});
