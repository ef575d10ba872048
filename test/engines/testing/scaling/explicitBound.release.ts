/** The costly cases of explicitBound.slow.ts. */
import { describe, expect, it } from 'vitest';
import { assumes, searchFar } from './explicitBoundFixtures.ts';

describe('the largest ratio', () => {
  it('leaves out sample means', () => {
    const result = searchFar({
      assumes: [...assumes, 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - g(x)/L',
      parameters: { T: '1..4' },
      claim: 'E[distSquared] <= 2*D^2 + 2*k*sigma2/L^2',
    });
    expect(result?.maxRatio).toBeUndefined();
  });
});
