/** Claims as users write them, each of a kind that once got a wrong verdict or a confusing report. */
import { describe, expect, it } from 'vitest';
import { huber } from '../../../scenarios/convex/huber.ts';
import { check } from '../../../src/api/check.ts';
import { untestedGenerality } from '../../../src/engines/testing/audit/coverage.ts';
import { attempt } from '../../../src/engines/testing/proposals/attempt.ts';
import { on } from '../../../src/model/definitions/caseSpec.ts';
import { theoremFromJson } from '../../../src/model/reader/json.ts';
import { drawTestCase } from '../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../src/model/simulation/cases/scenarioCombinations.ts';
import { comparisonRecords } from '../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../src/model/simulation/run/testRunner.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import { explainVerdict } from '../../../src/output/format/explain.ts';
import { stated, type TestText } from '../../support/stated.ts';

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const NOISE = ['unbiased', 'bounded-variance(sigma2)'];
const checked = (text: TestText, quick = true) => check(stated(text).theorem, { quick });

describe('an unbounded size of a theorem about data', () => {
  const parameters = { d: '1..inf', z: '[-5, 5]^d' };

  it('is searched far, and reduced to the first size that fails', () => {
    const verdict = checked({ parameters, claim: 'log(sum_i exp(z_i)) <= max_i z_i + 3' }, false);
    expect(explainVerdict(verdict)).toMatch(/^VIOLATED.*z = \(21 entries, all 0\)/s);
  });

  it('is searched far if it is not the length of an array', () => {
    const { counterexample } = checked({ parameters: { n: '1..inf' }, claim: 'sum_{i=1}^n 1/i <= 6' }, false);
    expect(counterexample?.instance).toEqual({ own: { n: 227 } });
  });

  it('is stated with a verdict that holds, and stays within its hypothesis', () => {
    const text = { parameters: { ...parameters, d: '1..200' }, testRanges: { d: '1..4' }, claim: '|z|_1 <= 15*|z|' };
    expect(explainVerdict(checked(text, false))).toMatch(/^HOLDS.*up to d = 200\n/s);
    expect(explainVerdict(checked(text))).toMatch(/up to d = 4\n/);
  });
});

describe('common combinations of assumptions', () => {
  const SUM = ['finite-sum(n)', 'smooth(L)@each', 'minimizer'];

  it.each([
    [['strongly-convex(mu)', 'coordinate-smooth(L, n)', 'minimizer']],
    [['pl(mu)', 'coordinate-smooth(L, n)', 'minimizer']],
    [[...SUM, 'pl(mu)', 'interpolation']],
    [[...SUM, 'pl(mu)', 'variance-at-minimizer(sigma2)']],
    [[...SUM, 'strongly-convex(mu)@each', 'dissimilarity(zeta2)']],
    [['strongly-convex(mu)', 'smooth(L)', 'constrained']],
    [['convex', 'smooth(L)', 'proximable', 'minimizer']],
  ])('have scenarios without stronger properties: %j', (assumes) =>
    expect(untestedGenerality(stated({ assumes, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= Delta' }))).toBeUndefined(),
  );
});

describe('noise that grows with the gap and the gradient', () => {
  it.each([
    ['second-moment-growth(A, B, C)', 'noise/'],
    ['strong-growth(rho)', 'noise/multiplicative'],
  ])('has moments on quadratics that agree with the enumeration of all sample paths: %s', (growth, noise) => {
    const underTest = stated({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', growth],
      method: 'x+ = x - g(x)/(2*L) + (x - x-)/4',
      claim: 'E[gap + L*distSquared] <= Delta',
    });
    const runner = new TestRunner(underTest, 1, effortOf({}));
    const [claim] = underTest.theorem.claims;
    const exact = scenarioCombinations(underTest).flatMap((setting) => {
      const testCase = attempt(() => drawTestCase(underTest, setting, 1, 0, [4, 4]));
      if (!testCase) return [];
      const found = runner.exact(testCase, [claim.left]);
      return 'technique' in found && found.technique === 'moments'
        ? [{ testCase, scenario: setting.name, origin: 'drawn' as const }]
        : [];
    });
    expect(exact.filter(({ scenario }) => scenario.includes(noise)).length).toBeGreaterThan(5);
    // Moments do not apply to a left side that is not affine in the measures.
    const enumerated = { ...claim, left: underTest.theorem.parse('abs(gap + L*distSquared)') };
    for (const entry of exact) {
      const leftSide = (variant: typeof claim) =>
        comparisonRecords(runner, variant, entry, { run: 0, mode: 'expectation', step: 4 })[0].comparison.left;
      const byMoments = leftSide(claim);
      const byPaths = leftSide(enumerated);
      expect(Math.abs(byMoments - byPaths), entry.scenario).toBeLessThanOrEqual(1e-9 * byPaths + floatField.epsilon);
    }
  });
});

describe('a violated claim', () => {
  it('may have a negative bound, and then has its expectation in the text and a ratio above 1', () => {
    const claim = 'E[dist] <= 1000*(30 - k)*(D + sqrt(sigma2)/L)';
    const { verdict, claims, tightness, counterexample } = checked({
      assumes: [...CONVEX, ...NOISE],
      method: 'x+ = x - g(x)/L',
      claim,
    });
    expect(verdict).toBe('violated');
    expect(counterexample?.at.k).toBeGreaterThanOrEqual(30);
    expect(claims[0].text).toBe(claim);
    expect(tightness?.ratio).toBeGreaterThan(1);
  });

  it('shows R instead of an auxiliary parameter, and no warning on the units of a numeric constant', () => {
    const theorem = theoremFromJson({
      assumes: ['convex', '1-smooth'],
      method: 'x_{k+1} = x_k - ∇f(x_k)',
      where: ['|x_0 - x*| <= R'],
      claim: 'f(x_k) - f* <= R^2/(5*k + 2)',
    });
    const { counterexample, claims, unitWarning } = check(theorem, { quick: true });
    expect(Object.keys(counterexample!.description.parameters)).toEqual(['R']);
    expect(JSON.stringify(claims)).not.toContain('Slack');
    expect(unitWarning).toBeUndefined();
  });

  it('shows the terms of an arbitrary sequence, and no numbers of a PEP for a difference', () => {
    const theorem = theoremFromJson({
      assumes: ['convex', 'L-smooth'],
      method: 'x_{t+1} = x_t - eta_t*∇f(x_t)',
      where: ['eta_t <= 2.2/L'],
      claim: 'f(x_{t+1}) <= f(x_t)',
    });
    const { counterexample, claims } = check(theorem, { quick: true });
    expect(Object.keys(counterexample!.description.parameters)).toEqual(['eta_0']);
    expect(claims[0].reason).toMatch(/with L = 1, eta_0 = 2.2, the worst case over .* violates the claim$/);
  });
});

it('matches the condition of an ablation by its meaning, even if it contains a comma', () => {
  const { ablations } = checked({
    assumes: CONVEX,
    method: 'x+ = x - h/L*∇f(x)',
    parameters: { h: '(0, 4]' },
    when: 'max(h, 1) <= 2',
    claim: 'distSquared <= D^2',
    without: {
      'max((h),1)<=2': {
        reason: 'the iterates diverge',
        counterexample: on(huber({ L: 1, kink: 5, start: 1 }), { h: 3, T: 1 }),
      },
    },
  });
  expect(ablations).toMatchObject([{ verdict: 'violated' }]);
});
