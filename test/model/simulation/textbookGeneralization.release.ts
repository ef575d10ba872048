/** The costly cases of textbookGeneralization.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/index.ts';
import { withBound, withDeviation } from './textbookGeneralizationFixtures.ts';

describe('regularized risk minimization', () => {
  it('passes the bound of Shalev-Shwartz and Ben-David (2014)', () => {
    expect(check(withBound('2*G^2/(lambda*n)')).verdict).toBe('holds');
  });
});

describe('the bound with high probability for losses in [0, M] on a set', () => {
  it('is violated with 1/n in place of 1/sqrt(n)', () => {
    expect(check(withDeviation('sqrt(log(1/delta)/2)/n')).verdict).toBe('violated');
  });
});
