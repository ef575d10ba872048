/** Tests claims about probabilities whose sample paths can be enumerated. */

import { expect, it } from 'vitest';
import { check, replay, theorem } from '../../../../src/index.ts';
import { oneIn } from '../../../support/tiers.ts';

const COINS = ['n ∈ ℕ', 'z_1, ..., z_n ~ bernoulli(1/2)'];
const THREE = ['z_1, ..., z_3 ~ bernoulli(1/2)', 's = sum_{i=1}^3 z_i', 'a > 0'];
const BIASED = ['0 < p < 1', 'n ∈ ℕ', 'z_1, ..., z_n ~ bernoulli(p)'];
const MEANS = ['N ∈ ℕ', 'M ∈ ℕ', '0 < p < 1', '0 < eps < 1', 'X_{i,j} ~ bernoulli(p)', 'm_i = 1/N*sum_{j=1}^N X_{i,j}'];
const DEVIATION = 'P[max_{i=1}^M |m_i - p| > eps]';

it.each(
  oneIn(3, [
    [`${DEVIATION} <= 2*exp(-2*N*eps^2)`, 'violated', MEANS],
    [`${DEVIATION} <= 2*M*exp(-2*N*eps^2)`, 'holds', MEANS],
    // The probability equals its bound, or barely exceeds it.
    ['P[sum_{i=1}^n z_i >= n] <= p^n', 'holds', BIASED],
    ['P[sum_{i=1}^n z_i >= n] <= 0.9999*p^n', 'violated', BIASED],
    ['P[sum_{i=1}^n z_i >= 1] >= 1 - (1 - p)^n', 'holds', BIASED],
    ['P[sum_{i=1}^n z_i >= n] >= 1.0001*p^n', 'violated', BIASED],
    ['P[a*z <= 0] >= 0.999999999', 'holds', ['a > 0', 'z ~ bernoulli(0.000000001)']],
    // Some paths are exactly at the threshold.
    ['P[sum_{i=1}^n z_i/n > 1/2] <= 1/2', 'holds', COINS],
    ['P[sum_{i=1}^n z_i/n >= 1/2] <= 1/2', 'violated', COINS],
    ['P[s/3*a >= 2*a/3] <= 0.5', 'holds', THREE],
    ['P[s/10 > c] <= 0.01', 'holds', [...THREE.slice(0, 2), '0.3 <= c <= 0.7']],
    // One path has no value.
    ['P[a*s/s > 2*a] <= 0.01', 'inconclusive', THREE],
  ]),
)('%s: %s', (claim, verdict, where) => {
  const [result] = check(theorem({ where, claim }), { quick: true }).claims;
  expect(result.verdict, result.reason).toBe(verdict);
  expect(result.testMethod).toContain('exact probability');
});

// The probability is 1/2. Whether that can be confirmed depends on how the drawn value of a rounds.
it.each([1, 2, 3])('does not pass a claim that fails only through paths at its threshold, with seed %i', (seed) => {
  const { verdict } = check(theorem({ where: THREE, claim: 'P[s/3*a >= 2*a/3] <= 0.4' }), { quick: true, seed });
  expect(['violated', 'inconclusive']).toContain(verdict);
});

it.each(
  oneIn(4, [
    ['P[|x - x0| <= 1.5*B] >= 0.5 when k <= 3', 'holds'],
    ['P[for all k: |x - x0| <= 1.5*B] >= 0.5 when k <= 3', 'holds'],
    ['P[|x - x0| > 2.5*B] <= 0.25 when k <= 3', 'holds'],
    ['P[|x - x0| > 2.5*B] <= 0.24 when k <= 3', 'violated'],
    ['P[|x - x0| <= 1.5*B] >= 0.3', 'holds'],
    ['P[for all k: |x - x0| <= 1.5*B] >= 0.3', 'violated'],
    ['P[|x - x0| > 1.5*B] <= k/4', 'holds'],
    ['P[|x - x0| > 1.5*B] <= k/5', 'violated'],
  ]),
)('on a random walk, %s: %s', (claim, verdict) => {
  const walk = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: ['c ~ 1..2', 'x+ = x + (∇f(x0) if c = 1 else -∇f(x0))/L'],
    parameters: { T: '1..4' },
    claim: claim.replace('B', '|∇f(x0)|/L'),
  });
  const [result] = check(walk, { quick: true }).claims;
  expect(result.verdict, result.reason).toBe(verdict);
});

it.each([
  'P[0.1*s*a - 0.3*a > 0] <= 0.01',
  'P[0.1*s*a - 0.3*a <= 0] >= 0.99',
  'P[0.1*s*a > 0.3*a or s < 0] <= 0.01',
  'P[sqrt(s*a)^2 - s*a > 0] <= 0.01',
  'P[exp(log(s + a)) - s - a < 0] <= 0.01',
])('does not refute %s, which fails only by rounding', (claim) => {
  expect(check(theorem({ where: THREE, claim }), { quick: true }).verdict).not.toBe('violated');
});

it('replays the exact probability of a counterexample', () => {
  const defined = theorem({ where: THREE, claim: 'P[a*s > 1.5*a] <= 0.49' });
  const { counterexample } = check(defined, { quick: true });
  expect(counterexample?.measured).toBe('probability 0.5');
  const replayed = replay(defined, counterexample!);
  expect(replayed.verdict).toBe('violated');
  expect(replayed.sides.at(-1)).toMatchObject({ measured: 'probability 0.5', bound: '0.49' });
});
