import { theorem } from 'boundlab';
import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';

const DESCENT = { assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L' } as const;

it.each([
  { claim: 'f(x_k) - f* -> 0' },
  { claim: '|x_k - x*| -> 0 when k >= 3' },
  { claim: 'lim_{k -> ∞} gap = 0', tolerance: 0.1 },
])('suggests no answer to $claim', (fields) => {
  const { verdict, claims } = check(theorem({ ...DESCENT, ...fields }), { quick: true });
  expect(verdict).toBe('inconclusive');
  expect(claims[0].reason).toContain('cannot decide a limit. State a rate');
});

it.each([
  [0.1, 'holds'],
  [1e-4, 'violated'],
])('tests a limit with a first iteration and the tolerance %d', (tolerance, verdict) => {
  const limit = theorem({ ...DESCENT, claim: 'gap -> 0 when k >= 3', scale: 'L*D^2', tolerance });
  expect(check(limit, { quick: true }).verdict).toBe(verdict);
});
