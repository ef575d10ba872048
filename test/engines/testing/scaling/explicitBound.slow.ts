/** Tests the ratio that the search on large problems reports. */
import { describe, expect, it } from 'vitest';
import { assumes, searchFar } from './explicitBoundFixtures.ts';

describe('the largest ratio', () => {
  it('is 1/2 for twice the tight bound of Drori and Teboulle (2014)', () => {
    const result = searchFar({ assumes, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(2*k + 1)' });
    expect(result?.maxRatio).toBeCloseTo(0.5, 2);
  });
});
