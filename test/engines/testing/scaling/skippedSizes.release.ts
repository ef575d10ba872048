/** The costly cases of skippedSizes.slow.ts. */
import { expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

it('needs no sampling bound for a signed quantity whose expectation is exact in the test ranges', () => {
  const unbiased = theorem({
    parameters: { n: '2..inf', B: '1..inf', a: '(-inf, inf)^n' },
    where: { i_b: '~ 1..n' },
    claim: 'E[mean_{b=1}^{B} a_{i_b}] <= mean_j |a_j|',
    testRanges: { n: '2..3', B: '1..3', a: '[-3, 3]^n' },
  });
  expect(check(unbiased).verdict).toBe('holds');
});
