/**
 * False claims that fail only at the end of a range, or at long horizons, high dimensions or large condition numbers.
 */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { byTier, oneIn } from '../../../support/tiers.ts';

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const DESCENT = 'x+ = x - ∇f(x)/L';

/** The gate takes every third one. */
const FALSE_CLAIMS: Readonly<Record<string, TestText>> = {
  // The curve of function values is convex up to h = 1.75 (Barzilai, Shamir and Zamani, 2025).
  'a step-size range that is too wide by 0.01': {
    assumes: CONVEX,
    method: ['p0 = x0', 'p+ = x-', 'x+ = x - h/L*∇f(x)'],
    parameters: { h: '(0, 1.76]' },
    claim: 'f(x-) - f(x) <= f(p) - f(x-) when k >= 2',
  },
  'a bound that fails only in more than 400 dimensions': {
    assumes: ['smooth(L)', 'bounded-below'],
    method: 'x+ = x - |∇f(x)|_1/(200*L)*sign(∇f(x))',
    claim: 'f(x+) <= f(x)',
  },
  'a rate that fails only for condition numbers above a million': {
    assumes: STRONGLY_CONVEX,
    method: DESCENT,
    claim: 'distSquared <= 1.001*(1 - max(mu/L, 1e-6))^k*D^2',
  },
  'a last-iterate bound without the logarithm': {
    assumes: ['convex', 'lipschitz(G)', 'minimizer'],
    method: 'x+ = x - D/(G*sqrt(T + 1))*∇f(x)',
    parameters: { T: '1..400' },
    claim: 'gap <= 1.8*G*D/sqrt(T + 1) when k = T',
  },
  'a rate that fails only after 800 iterations': {
    assumes: CONVEX,
    method: DESCENT,
    claim: 'gap <= 200*L*D^2/(k + 1)^2',
  },
  'a tail bound that fails only for rare, large noise': {
    assumes: [...STRONGLY_CONVEX, 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - g(x)/L',
    parameters: { delta: '[0.001, 0.5]' },
    claim: 'P[distSquared <= 2*D^2 + 20*log(2/delta)*sigma2/mu^2] >= 1 - delta',
  },
  'an inequality that fails only in more than 45 variables': {
    parameters: { n: '1..100', g: '[0, 1]^n' },
    claim: 'sum_t g_t/sqrt(t) <= 2.1*|g|',
  },
  'a rate that fails only next to an unstable point': {
    method: 'x+ = x - 0.1*∇f(x)',
    where: { 'f(x)': '((x - 0.7)^2 - 1)^2/4', 'f*': '0' },
    parameters: { x0: '[0, 2]' },
    claim: 'f(x) <= 50/(k + 1)',
  },
  'a bound that fails only at the initial point': {
    assumes: ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)'],
    method: 's = lmo(∇f(x)); x+ = x + 2/(k + 2)*(s - x)',
    claim: 'gap <= 2*L*diam^2/(k + 2)',
  },
  'a bound that fails only if one of many components has all the curvature': {
    assumes: ['finite-sum(n)', 'convex@each', 'variance-at-minimizer(sigma2)', 'minimizer', 'smooth(L)'],
    method: 'i ~ 1..n; x+ = x - eta*∇f_i(x)',
    parameters: { eta: '(0, 1/(4*L)]' },
    claim: 'E[avgGap] <= D^2/(eta*k) + 2*eta*sigma2 when k >= 1',
  },
};

/**
 * Further claims of hard kinds, for the robustness suite: an underflow hides the violation, two scales must be large
 * together, or the start is unstable.
 */
const RELEASE_CLAIMS: Readonly<Record<string, TestText>> = {
  'a rate that fails only long after the run has underflowed': {
    assumes: CONVEX,
    method: ['v0 = |∇f(x0)|^2', 'v+ = 0.999*v + 0.001*|∇f(x)|^2', 'x+ = x - |∇f(x0)|/L*∇f(x)/sqrt(v+)'],
    claim: 'gap <= L*D^2/(k + 1)',
  },
  'a PL rate that fails only for large condition numbers and long runs': {
    assumes: ['pl(mu)', 'smooth(L)', 'minimizer'],
    method: DESCENT,
    claim: 'gap <= 1.05*(1 - max(mu/L, 1e-5))^k*Delta',
  },
  'a rate that fails only for short steps and long runs': {
    assumes: STRONGLY_CONVEX,
    method: 'x+ = x - h/L*∇f(x)',
    parameters: { h: '(0, 1]' },
    claim: 'distSquared <= 1.05*(1 - max(h, 1e-4)*mu/L)^k*D^2',
  },
  'a bound that fails only in many dimensions and after many iterations': {
    assumes: [...CONVEX, 'coordinates(d)'],
    method: DESCENT,
    claim: 'distSquared <= D^2*(1.1 - 0.2*min(1, d/250)*min(1, k/60))',
  },
  'a rate of the heavy-ball method that fails only next to a local maximum': {
    method: ['v0 = 0', 'v+ = 0.5*v - h*∇f(x)', 'x+ = x + v+'],
    where: { 'f(x)': '((x - 0.37)^2 - 1)^2/4', 'f*': '0' },
    parameters: { x0: '[-1, 2]', h: '[0.05, 0.1]' },
    claim: 'f(x) <= 50/(k + 1)',
  },
};

const CLAIMS = [
  ...oneIn(6, Object.entries(FALSE_CLAIMS), ([name]) => name),
  ...byTier({ gate: [], robustness: Object.entries(RELEASE_CLAIMS) }),
];

describe.each(byTier({ gate: [1], robustness: [1, 2] }))('with the seed %i, check refutes', (seed) => {
  it.each(CLAIMS)('%s', (_, text) => {
    expect(check(stated(text).theorem, { seed }).verdict).toBe('violated');
  });
});

it('refutes a bound along a run that the extremal function of (L0, L1)-smoothness violates', () => {
  const { theorem } = stated({
    assumes: ['generalized-smooth(L0, L1)', 'bounded-below'],
    method: 'x+ = x - ∇f(x)/(2*(L0 + L1*|∇f(x)|))',
    claim: '|∇f(x)|^2 <= 2*L0*gap + L1^2*gap^2 when k >= 1',
  });
  expect(check(theorem, { quick: true }).verdict).toBe('violated');
});
