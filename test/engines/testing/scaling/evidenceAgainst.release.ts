/** The costly cases of evidenceAgainst.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/index.ts';
import { workers } from './evidenceAgainstFixtures.ts';

describe('workers', () => {
  it('that never average are refuted by their bias, with many workers and a small step', () => {
    const isolated = workers(['x_i+ = x_i - eta*g_i(x_i)', 'x+ = mean_i x_i+'], ' + 2*L*eta^2*sigma2/mu');
    expect(check(isolated, { seed: 2 }).verdict).toBe('violated');
  });
});
