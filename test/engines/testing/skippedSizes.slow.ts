/** The wider search skips the sizes at which a claim cannot be evaluated. */

import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.js';
import { theorem } from '../../../src/model/reader/theorem.js';

it('needs no sampling bound for a signed quantity whose expectation is exact in the test ranges', () => {
  const unbiased = theorem({
    parameters: { n: '2..inf', B: '1..inf', a: '(-inf, inf)^n' },
    where: { i_b: '~ 1..n' },
    claim: 'E[mean_{b=1}^{B} a_{i_b}] <= mean_j |a_j|',
    testRanges: { n: '2..3', B: '1..3', a: '[-3, 3]^n' },
  });
  expect(check(unbiased).verdict).toBe('holds');
});

it('tells a recurrence that is too deep at large sizes from one without a start', () => {
  const halving = (x_t: string) =>
    theorem({ parameters: { k: '1..inf' }, where: { x_t }, claim: 'x_k <= 3', testRanges: { k: '1..5' } });
  expect(check(halving('0 if t <= 0 else x_{t-1}/2 + 1')).verdict).toBe('holds');
  expect(() => check(halving('x_{t-1}/2 + 1'))).toThrow('never reaches an initial value');
});
