/** Tests that a counterexample is found where it is, and is reported so that a reader can check it by hand. */

import { describe, expect, it } from 'vitest';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { needsOffset } from '../../../../src/model/simulation/setup/offset.ts';
import { explainVerdict } from '../../../../src/output/format/explain.ts';
import { check } from '../../../support/checkByTests.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { isRelease } from '../../../support/tiers.ts';
import { checkWith, GRADIENT_DESCENT } from './byHandFixtures.ts';

function verdictOf(text: TestText) {
  const { id, theorem, library } = stated(text);
  return check(id, theorem, library, { seed: 1, quick: true });
}

describe('the printed k', () => {
  // Each step halves the distance, so the iterate with the index j is at 2^-(j - first) times the initial distance.
  it.each([
    ['x_{k+1} = x_k - ∇f(x_k)/(2*L)', '|x_k - x*| >= |x_0 - x*|/10', (k: number) => k],
    ['x_{k+1} = x_k - ∇f(x_k)/(2*L)', '|x_{k+1} - x*| >= |x_0 - x*|/10', (k: number) => k + 1],
    ['x_{k+1} = x_k - ∇f(x_k)/(2*L)', '|x_{k+2} - x*| >= |x_0 - x*|/10', (k: number) => k + 2],
    ['w_{t+1} = w_t - ∇f(w_t)/(2*L)', '|w_{t+1} - w*| >= |w_1 - w*|/10', (t: number) => t],
  ])('is the first at which the statement fails: %s, %s', (method, claim, stepsAt) => {
    const report = explainVerdict(verdictOf({ assumes: ['isotropic(L)', 'minimizer'], method, claim }));
    const printed = Number(/Counterexample at [kt] = (\d+)/.exec(report)![1]);
    const holdsAt = (k: number): boolean => 2 ** -stepsAt(k) >= 1 / 10;
    expect([holdsAt(printed - 1), holdsAt(printed)]).toEqual([true, false]);
  });

  it.each([
    ['', 'every k >= 0'],
    [' when k >= 2', 'every k >= 2'],
  ])('starts the region of a proof about x_{k+1}%s', (condition, first) => {
    const claim = `f(x_{k+1}) <= f(x_k) - |∇f(x_k)|^2/(2*L)${condition}`;
    const { theorem } = stated({ assumes: ['smooth(L)'], method: GRADIENT_DESCENT, claim });
    expect(proveClaim(theorem, theorem.claims[0], { work: 1e10 }).region).toEqual([first, 'L > 0']);
  });

  it('comes with a hint if no step has been made', () => {
    const assumes = ['convex', 'smooth(L)', 'minimizer'];
    const verdict = verdictOf({ assumes, method: GRADIENT_DESCENT, claim: 'gap <= L*D^2/(k + 3)' });
    expect(explainVerdict(verdict)).toMatch(/at k = 0, no step has been made[\s\S]*"when k >= 1"/);
  });
});

describe('a bare value of f', () => {
  const underPl = (claim: string, ...more: string[]): TestText => ({
    assumes: ['smooth(L)', 'pl(mu)', 'minimizer', ...more],
    method: GRADIENT_DESCENT,
    where: ['q = 1 - mu/L'],
    claim,
  });

  it.each([
    ['f(x_k) - f* <= q^k*f(x_0)', -1],
    ['f(x_k) <= q^k*(f(x_0) - f*) + min(f*, 100)', 1],
  ])('is tested on f + c: %s', (claim, sign) => {
    const verdict = verdictOf(underPl(claim));
    expect(Math.sign((verdict.counterexample!.instance as { offset: number }).offset)).toBe(sign);
    expect(explainVerdict(verdict)).toMatch(/added to f[\s\S]*no assumption fixes the values of f/);
  });

  it('raises no false alarm in a true claim', () => {
    expect(verdictOf(underPl('f(x_k) - f* <= q^k*(|f(x_0)| + |f*|)')).verdict).toBe('holds');
  });

  it.each([
    [false, 'f(x_k) - f* <= q^k*f(x_0)', 'nonnegative'],
    [false, 'f(x_k) - f* <= q^k*f(x_0)', '|∇f(x)|^2 <= B*f(x)'],
    [false, 'f(x_k) - f* <= q^k*f(x_0)', 'diagonal-quadratic'],
    [false, 'f(x_k) <= q^k*f(x_0) + (1 - q^k)*f*', 'convex'],
    [false, 'L*f(x_{k+1}) <= L*f(x_k) - |∇f(x_k)|^2/2', 'convex'],
    [false, 'sum_{j<k} f(x_j) <= k*f* + L*Delta/mu', 'convex'],
    [true, 'sum_{j<=k} f(x_j) <= k*f* + L*Delta/mu', 'convex'],
    [true, 'f(x_k) - f* <= q^k*f(x_0)', '|∇f(x)|^2 <= B*f(x) - B*f*'],
  ])('needs an offset: %s for %s under %s', (expected, claim, assumption) => {
    expect(needsOffset(stated(underPl(claim, assumption)))).toBe(expected);
  });

  it('is refused in a given instance if an assumption fixes the sign', () => {
    const objective = { scenario: 'strongly-convex/quadratic', instance: { spectrum: [1], start: [1] } };
    const underTest = stated(underPl('gap <= q^k*f(x_0)', 'nonnegative'));
    expect(() => buildSetup(underTest, { objective, offset: -1 })).toThrow('may not hold for f plus a constant');
  });
});

describe('a late violation', () => {
  it.each(isRelease ? [1e3, 1e4] : [1e3])('is confirmed after %i iterations', (scale) => {
    const verdict = checkWith(scale);
    expect(verdict.verdict).toBe('violated');
    expect(verdict.counterexample!.at.k).toBeGreaterThan(scale);
  });
});
