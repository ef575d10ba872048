/** For a user's unproved claim, evidence against it is not a pass, and neither is the lack of any for it. */
import { describe, expect, it } from 'vitest';
import { check, reproduce, theorem } from '../../../../src/index.ts';
import { CONVEX, descent } from '../../../support/solvers.ts';
import { oneIn } from '../../../support/tiers.ts';
import { NOISE, workers } from './evidenceAgainstFixtures.ts';

const GD = 'x+ = x - ∇f(x)/L';
const NESTEROV = 'x+ = y - ∇f(y)/L; y+ = x+ + k/(k + 3)*(x+ - x)';
const convex = (method: string, claim: string) => theorem({ assumes: CONVEX, method, claim });

const subgradient = (step: string) =>
  theorem({
    assumes: ['convex', 'lipschitz(G)', 'minimizer'],
    method: `x+ = x - ${step}*∇f(x)`,
    claim: 'gap <= 300*G*D/sqrt(T) when k = T',
  });

describe('a ratio that keeps rising', () => {
  it.each(
    oneIn(3, [
      // Huber functions attain L*D^2/(4k + 2) and 2*L*D^2/(k^2 + 5k + 6), which are larger from k = 1.1e9 and 4.6e6 on.
      [GD, '2*L*D^2/(k + 1)^1.1', 0.1, /fails near k = 1e9/],
      [NESTEROV, '20*L*D^2/(k + 1)^2.15', 0.15, /fails near k = [45]e6/],
      [GD, '1e12*L*D^2/(k + 1)^1.5', 0.5, /fails near k = \de25/],
    ]),
  )('is inconclusive for %s under %s, as its O(...) form grows', (method, bound, exponent, reason) => {
    const { verdict, claims } = check(convex(method, `gap <= ${bound}`));
    expect(verdict).toBe('inconclusive');
    expect(claims[0].reason).toMatch(reason);
    expect(claims[0].growth!.exponent).toBeCloseTo(exponent, 1);
    expect(check(convex(method, `gap = O(${bound.replace(/^[\de]+\*/, '')})`)).order!.status).toBe('grows');
  });

  it('is not suspected of a true bound with a large term of lower order', () => {
    expect(check(convex(NESTEROV, 'gap <= 1000*L*D^2/(k + 1)^3 + 4*L*D^2/(k + 1)^2')).verdict).toBe('holds');
  });

  it('fails reproduce, although the slope is within its tolerance', () => {
    const { passed, curves } = reproduce(convex(GD, 'gap <= 2*L*D^2/(k + 1)^1.09'));
    expect(passed).toBe(false);
    expect(curves[0]).toMatchObject({ status: 'inconclusive', note: expect.stringContaining('still grows') });
  });
});

describe('a test that also passes for a method that does not move', () => {
  it.each(
    oneIn(2, [
      ['an update rule', 'x+ = x - g(x)/(2*L)'],
      ['a solver', descent(0.5)],
    ]),
  )('is inconclusive for %s if no run is long enough', (_, method) => {
    const claim = 'E[gap] <= 1e6*(L*D^2 + sigma2/L)/sqrt(k + 1)';
    const { verdict, claims } = check(theorem({ assumes: [...CONVEX, ...NOISE], method, claim }), { quick: true });
    expect(verdict).toBe('inconclusive');
    expect(claims[0]).toMatchObject({ vacuous: true, reason: expect.stringContaining('does not move') });
  });

  it('is run longer, where a false bound does not pass', () => {
    const { passed, claims } = check(subgradient('D/(G*T^2)'), { quick: true });
    expect(passed).toBe(false);
    expect(claims[0].reason).toMatch(
      /fails only after [\d,]{6,} iterations, where repeating the run in high precision/,
    );
  });

  it('is run longer, where a true bound holds', () => {
    // The initial gap is at most G*D, so nothing can fail before T = 90,000.
    const { verdict, vacuous } = check(subgradient('D/(G*sqrt(T))'), { quick: true });
    expect({ verdict, vacuous }).toEqual({ verdict: 'holds' });
  });
});

describe('workers', () => {
  it('are as many as a declared n, and not as the components of the problem', () => {
    const minibatch = workers(['y_i = x_i - eta*g_i(x_i)', 'x+ = mean_i y_i', 'x_i+ = x+'], '');
    expect(minibatch.reading().join()).toContain('i = 1..n');
    expect(check(minibatch, { quick: true }).verdict).toBe('holds');
  });
});
