/** Tests the worst case of a maximum, which is the largest worst case of its terms. */

import { describe, expect, it } from 'vitest';
import { worstCase } from '../../../src/api/worstCase.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const descent = (step: number, claim: string) =>
  theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: `x+ = x - ${step}*∇f(x)/L`, claim });

describe('the worst case of a maximum', () => {
  // With the step 3/L, the distance doubles in each iteration on L*x^2/2. With 1/L it never grows.
  it.each([
    [3, 'max_{j<=k} |x_j - x*|^2 <= D^2', 64, 'violated'],
    [3, 'max_{j<=k} |x_j - x*| <= 2^k*D', 8, 'holds'],
    [1, 'max_{j<=k} (f(x_j) - f*) <= L*D^2/2', 1 / 2, 'holds'],
    [1, 'max_{1<=j<=k} (f(x_j) - f*) <= L*D^2/7', 1 / 6, 'violated'],
    [1, 'max(gap, L*distSquared/100) <= L*D^2', 1 / 14, 'holds'],
    [1, 'min_{j<=k} (f* - f(x_j)) >= -L*D^2', -1 / 2, 'holds'],
  ])('is right for the step %d/L and %s', (step, claim, value, verdict) => {
    const result = worstCase(descent(step, claim), { steps: 3 });
    expect(result.value / value).toBeCloseTo(1, 6);
    expect(result.verdict).toBe(verdict);
  });

  it('is not certified by the SDP of one term', () => {
    const { certificate } = worstCase(descent(1, 'max_{j<=k} |x_j - x*| <= 2*D'), { steps: 2, certify: true });
    expect(certificate).toMatchObject({ status: 'not verified', why: expect.stringContaining('one for each term') });
  });
});
