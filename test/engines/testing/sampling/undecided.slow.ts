/** Sampled comparisons that lack only precision do not fail a claim, but one that speaks against it does. */
import { expect, it } from 'vitest';
import { testBySampling } from '../../../../src/engines/testing/sampling/sampled.ts';
import { SampledMean } from '../../../../src/engines/testing/statistics/sampledMean.ts';
import { check, theorem } from '../../../../src/index.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';

/** Samples an event that never occurs, with one bound for a < 1/2 and another for the other test cases. */
function sampleWithBounds(first: string, second: string) {
  const claim = `P[z > 2] <= (${first} if a < 1/2 else ${second})`;
  const underTest = stated({ where: ['z ~ Uniform(0, 1)', '0 <= a <= 1'], claim });
  const effort = effortOf({ runs: 1024 });
  const pool = drawPool(underTest, 1, effort);
  return testBySampling(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], pool, pool.length)!;
}

it('discards and counts the undecided comparisons if enough others hold', () => {
  const { outcome, discarded } = sampleWithBounds('0.0001', '0.5');
  expect(outcome).toBe('holds');
  expect(discarded?.count).toBeGreaterThan(0);
  expect(discarded?.count).toBeLessThan(discarded!.total);
});

it('is inconclusive if no comparison is decided', () => {
  expect(sampleWithBounds('0.0001', '0.0002').outcome).toBe('imprecise');
});

it('does not discard a negative bound on a probability', () => {
  expect(sampleWithBounds('-0.1', '0.5').outcome).toBe('excess');
});

/** Samples a quantity of u ~ exponential(1), on test cases with different values of a. */
function sampleMean(claim: string, ...where: string[]) {
  const underTest = stated({ where: ['u ~ exponential(1)', '0 <= a <= 1', ...where], claim });
  const effort = effortOf({ runs: 1024 });
  const pool = drawPool(underTest, 1, effort);
  return testBySampling(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], pool, pool.length)!;
}

it('does not discard a mean that rests on a few runs', () => {
  // The mean of exp(u) is infinite, and a sample of 1024 runs has a mean near 8.
  const result = sampleMean('E[X] <= 100', 'X = exp(u) if a < 1/4 else u');
  expect(result.outcome).toBe('heavy tail');
  expect(result.reason).toContain('rare large values may hide a violation');
});

it('sees no excess over a bound that is rounded below 0', () => {
  const estimate = new SampledMean({ bound: -3e-19, floor: 7e-11 });
  for (let run = 0; run < 4096; run++) estimate.add(0);
  expect(estimate.assess(0.05)).toMatchObject({ mean: 0, isNegligible: true });
});

/** It is 0, but about 1e-32 in float64. */
const RESIDUAL = '((u/3)*3 + 1 - 1 - u)^2';

it('discards a comparison whose excess is a rounding error, and decides the others', () => {
  const where = [`X = ${RESIDUAL} if a < 1/2 else u`];
  const result = sampleMean('E[X] <= (0 if a < 1/2 else 2)', ...where);
  expect(result.outcome).toBe('holds');
  expect(result.discarded?.count).toBeGreaterThan(0);
  expect(sampleMean('E[X] <= (0 if a < 1/2 else 1/2)', ...where).outcome).toBe('violated');
});

it('does not take rare large values for the rounding errors of the other runs', () => {
  const where = [`X = ${RESIDUAL} + (1 if u > 3 and a < 1/2 else 0) + (0 if a < 1/2 else u)`];
  expect(sampleMean('E[X] <= (0 if a < 1/2 else 2)', ...where).outcome).not.toBe('holds');
});

it('samples generated test cases in addition to the examples', () => {
  const underTest = stated({ where: ['u ~ exponential(1)', '0 <= a <= 1'], claim: 'E[u] <= 2 + a' });
  const effort = effortOf({});
  const pool = drawPool(underTest, 1, effort).filter(({ origin }) => origin === 'drawn');
  const entries = pool.map((entry, i) => (i < 2 ? { ...entry, origin: 'case' as const } : entry));
  const { sampled } = testBySampling(new TestRunner(underTest, 1, effort), underTest.theorem.claims[0], entries, 2)!;
  expect(sampled?.intervals).toHaveLength(4);
});

const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

// Almost every run converges, but the mean grows by the factor 1.48, 1.25 or 1 + 1.25/(d + 2) in each step.
it.each(
  [
    [['a ~ exponential(1)', 'x+ = x - 1.2*a/L*∇f(x)'], 'E[gap] <= 4*Delta'] as const,
    [['u_k ~ normal(0, 1)', 'x_{k+1} = x_k - (1 + 2*u_k)/(2*L)*∇f(x_k)'], 'E[|x_k - x*|^2] <= 3*D^2'] as const,
    [['u ~ normal', 'x+ = x - 2.5/((d + 2)*L)*<∇f(x), u>*u'], 'E[distSquared] <= 3*D^2'] as const,
  ].flatMap(([method, claim]) => oneIn(3, [1, 2, 3]).map((seed) => ({ method, claim, seed }))),
)('refutes $method, which is unstable in mean square, at seed $seed', (spec) => {
  const { method, claim, seed } = spec;
  expect(check(theorem({ assumes: STRONGLY_CONVEX, method, claim }), { quick: true, seed }).verdict).toBe('violated');
});

// Gower and Richtárik (2017). If mu = L, the bound is 0, and every run consists of rounding errors.
it('passes a true bound on random BFGS updates', () => {
  const bfgs = theorem({
    assumes: ['quadratic', ...STRONGLY_CONVEX],
    method: [
      'H_0 = I/L; A = ∇²f(x_0); u_k ~ normal(0, I)',
      "P_k = I - u_k*u_k'*A/<u_k, A*u_k>",
      "H_{k+1} = P_k*H_k*P_k' + u_k*u_k'/<u_k, A*u_k>",
      'x_{k+1} = x_k - H_k*∇f(x_k)',
    ],
    claim: 'E[|A^(1/2)*H_k*A^(1/2) - I|_F^2] <= (1 - mu/(d*L))^k*d*(1 - mu/L)^2',
  });
  expect(check(bfgs, { quick: true, seed: 1 }).verdict).toBe('holds');
});
