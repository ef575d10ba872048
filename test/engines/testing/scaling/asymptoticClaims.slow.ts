/** Claims with an unspecified constant, whose true orders are known. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { replay, replayOptions, savedFields } from '../../../../src/api/replay.ts';
import { explainVerdict } from '../../../../src/output/format/explain.ts';
import { explainReplay } from '../../../../src/output/format/replay.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';

const tex = String.raw;
const CONVEX = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L' };
const STRONGLY_CONVEX = { ...CONVEX, assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] };
const LIPSCHITZ = { assumes: ['convex', 'lipschitz(G)', 'minimizer'], method: 'x+ = x - D/(G*sqrt(k + 1))*∇f(x)' };
const SGD = {
  assumes: [...STRONGLY_CONVEX.assumes, 'unbiased', 'bounded-variance(sigma2)'],
  method: 'x+ = x - g(x)/L',
};

const define = (base: Partial<TestText>, claim: string) => stated({ ...base, claim } as TestText).theorem;

describe('a true order', () => {
  it('is bounded, with nearly the tight constant 1/4 of Drori and Teboulle (2014)', () => {
    const { verdict, order } = check(define(CONVEX, 'gap = O(L*D^2/k)'));
    expect(verdict).toBe('holds');
    expect(order).toMatchObject({ status: 'bounded', attained: true, dependsOn: [] });
    expect(order!.constant).toBeGreaterThan(0.245);
    expect(order!.constant).toBeLessThanOrEqual(0.25);
  });

  it('may depend on the constants that it does not name, if the units differ', () => {
    const { order } = check(define(CONVEX, tex`f(x_k) \le f^* + \mathcal{O}(1/k)`));
    expect(order).toMatchObject({ status: 'bounded', dependsOn: ['L', 'x0'] });
  });

  it('names a constant of an assumption that stayed fixed', () => {
    const heavy = { assumes: [...CONVEX.assumes, 'unbiased', 'noise-moment(p, sigma)'], method: 'x+ = x - g(x)/L' };
    const verdict = check(define(heavy, 'E[dist] = O(D + T*sigma/L)'), { quick: true });
    expect(verdict.order).toMatchObject({ status: 'bounded', fixed: [{ symbol: 'p' }] });
    expect(explainVerdict(verdict)).toMatch(/Stayed fixed +p in \[1.25, 2\]/);
  });

  it.each(
    oneIn(3, [
      [STRONGLY_CONVEX, 'gap <= eps after O(L/mu*log(Delta/eps)) steps'],
      [CONVEX, 'gap = Θ(L*D^2/k)'],
      [LIPSCHITZ, 'gap = Õ(G*D/sqrt(k))'],
    ] as const),
  )('is bounded: %#', (base, claim) => {
    expect(check(define(base, claim)).order?.status).toBe('bounded');
  });
});

describe('a false order', () => {
  const tooFast = define(CONVEX, 'gap ≲ L*D^2/k^2');

  it('grows, which is inconclusive, with a table that gives the ratio again', () => {
    const verdict = check(tooFast);
    expect(verdict).toMatchObject({ verdict: 'inconclusive', order: { growth: { direction: 'T' } } });
    expect(explainVerdict(verdict)).toMatch(/^GROWS.*grows like T\n +Family +T /s);
    const { family = [] } = verdict.order!;
    expect(family).toHaveLength(5);
    for (const { values, left, ratio } of family) {
      const { L, D, T } = values;
      expect(ratio / (left / ((L * D ** 2) / T ** 2))).toBeCloseTo(1, 9);
    }
  });

  it('is violated beyond a given constant, with a counterexample that can be replayed', () => {
    const { verdict, counterexample } = check(tooFast, { maxConstant: 10 });
    expect(verdict).toBe('violated');
    const replayed = replay(tooFast, replayOptions(savedFields(counterexample!)));
    expect(explainReplay(replayed, tooFast)).toMatch(/^VIOLATED/);
  });

  it('is violated if it vanishes where the left side does not', () => {
    const { verdict, claims } = check(define(SGD, 'E[distSquared] = O(D^2/k)'));
    expect(verdict).toBe('violated');
    expect(claims[0].reason).toContain('no constant works');
  });

  it.each(
    oneIn(2, [
      [STRONGLY_CONVEX, 'gap <= eps after O(sqrt(L/mu)*log(Delta/eps)) steps'],
      [LIPSCHITZ, 'gap = O(G*D/sqrt(k))'],
    ] as const),
  )('grows: %#', (base, claim) => {
    expect(check(define(base, claim)).order?.status).toBe('grows');
  });
});
