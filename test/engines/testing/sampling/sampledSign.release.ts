/** The costly cases of sampledSign.slow.ts. */
import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { checked } from './sampledSignFixtures.ts';

it('infers no sign from a second moment', () => {
  // E[X] = a - 10^9/e^16 < -100, and E[X^2] < 3*10^11.
  const rareLoss = ['u ~ exponential', 'X = a - 10^9*max(u - 16, 0)'];
  expect(checked('X', rareLoss, 'E[X^2] <= 10^12').verdict).toBe('inconclusive');
  expect(checked('X', ['X = z - a'], 'E[X^2] <= 5').verdict).toBe('holds');
  expect(checked('X', ['X = z + a'], 'E[X^2] <= 5').verdict).toBe('violated');
  expect(checked('X', ['X = z^2 - 2*a*z + a^2'], 'X >= 0 and E[X^2] <= 10^12').verdict).toBe('violated');
});

it('prints the ratio of a sampled mean relative to its bound, and not to a loose variance', () => {
  const definition = { parameters: { d: '1..2', a: '[0, 1]^d' }, where: { u: '~ normal' } };
  const loose = theorem({ ...definition, claim: 'E[u^2] >= 1.1', samplingBound: 'Var[u^2] <= 10000' });
  const { verdict, claims } = check(loose, { quick: true });
  expect(verdict).toBe('inconclusive');
  expect(claims[0].tightness).toBeCloseTo(1.1, 1);
});
