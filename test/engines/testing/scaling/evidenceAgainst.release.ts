/** The costly cases of evidenceAgainst.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/index.ts';
import { convex, NESTEROV, subgradient, workers } from './evidenceAgainstFixtures.ts';

describe('a ratio that keeps rising', () => {
  it('is not suspected of a true bound with a large term of lower order', () => {
    expect(check(convex(NESTEROV, 'gap <= 1000*L*D^2/(k + 1)^3 + 4*L*D^2/(k + 1)^2')).verdict).toBe('holds');
  });
});

describe('a test that also passes for a method that does not move', () => {
  it('is run longer, where a false bound does not pass', () => {
    const { passed, claims } = check(subgradient('D/(G*T^2)'), { quick: true });
    expect(passed).toBe(false);
    expect(claims[0].reason).toMatch(
      /fails only after [\d,]{6,} iterations, where repeating the run in high precision/,
    );
  });
});

describe('workers', () => {
  it('that never average are refuted by their bias, with many workers and a small step', () => {
    const isolated = workers(['x_i+ = x_i - eta*g_i(x_i)', 'x+ = mean_i x_i+'], ' + 2*L*eta^2*sigma2/mu');
    expect(check(isolated, { seed: 2 }).verdict).toBe('violated');
  });
});
